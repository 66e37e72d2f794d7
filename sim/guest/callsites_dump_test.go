package guest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

func TestDumpedStacksDifferByTheirLinesAndNotByTheirArguments(t *testing.T) {
	s := newCallSites()
	s.tracker = goroutines.New(&history.Log{}, goroutines.MainModule())
	parse := func(argument, line, parent int) dumpedGoroutine {
		const text = "goroutine 9 [select]:\nshop.(*Cart).Add(%#x)\n\t/src (copy)/cart.go:%d +0x1b\ncreated by shop.Run in goroutine %d\n\t/src (copy)/run.go:5 +0x2"
		return s.parse(goroutine{id: 9}, fmt.Sprintf(text, argument, line, parent))
	}
	first, second := parse(1, 12, 3), parse(2, 12, 4)
	require.Same(t, first.stack, second.stack)
	require.Len(t, s.printed, 1)
	require.Equal(t, []int{3, 4}, []int{first.parent, second.parent})
	require.NotSame(t, first.stack, parse(1, 13, 3).stack)
}
