//go:build zoobreak_exact

package vitess

import (
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each test replays the shrunk plan of a defect in ../DEFECTS.md, and fails until the library has fixed it.

func TestDefectCloseWhileDialing(t *testing.T) {
	zootest.Run(t, "zb1:ePlorSZbjJbN0oIgFIZvhXH9feiREOoquoEWpEeHkaAJp2m6-kYiLe3HHQtYnPM88_L-1Pnq3P6Eqh0PeFGHo0Gf1hpNlZ51h89sS2ctlv2c_wZV-1XMyd0NUQNQ7YnBuiN9nkfWilTaxycT1ozKgvuAuKDMk-GvfETW7i9B22iLAUwTeq8DmhdUJovYb11Iz8ifi1EADgBScAE8E-ucSbbKPigByx1410HnXswrQRw3enFfy-BFv5rkBf8tAAD__-vJpYY", TestPoll)
}
