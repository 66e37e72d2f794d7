package scenarios_test

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestAClientAtTheQuorumPortIsNoBugOfTheServers(t *testing.T) {
	hangUps := 0
	s := scenarios.Guests("wrong-port", 3, 1, 4*time.Second, 5*time.Second, func(p *guest.Process, _ []workloads.Op) {
		handshake := append([]byte{0, 0, 0, 44}, make([]byte, 44)...)
		for _, server := range p.Servers() {
			conn, err := p.Dial("tcp", strings.Replace(server, ":2181", ":2888", 1), time.Second)
			require.NoError(t, err)
			conn.Write(handshake)
			if _, err := conn.Read(make([]byte, 1)); err == io.EOF {
				hangUps++
			}
			conn.Close()
		}
	})
	require.Empty(t, runEdited(t, s, unedited).Findings())
	require.Equal(t, 3, hangUps)
}
