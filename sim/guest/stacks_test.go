package guest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A snapshot may fall into a call that only asks for the time. The line to name is still the program's, whichever
// package of ours or of Go's answers.
func TestTheCulpritIsTheProgram(t *testing.T) {
	const stack = `goroutine 9 [runnable, synctest bubble 1]:
github.com/zoobreak/zoobreak/sim/exact.Now()
	/src/sim/exact/exact.go:41 +0x1b
github.com/zoobreak/zoobreak/sim/guest.(*Process).Running(0xc000102008)
	/src/sim/guest/process.go:112 +0x2c
example.org/app.poll(0xc000102008)
	/src/app/poll.go:62 +0x40
created by github.com/zoobreak/zoobreak/sim/guest.Incarnation.Start in goroutine 7
	/src/sim/guest/process.go:80 +0x1
`
	list := parseGoroutines(stack)
	require.Len(t, list, 1)
	require.Equal(t, "app/poll.go:62 (app.poll)", list[0].culprit().place())
}
