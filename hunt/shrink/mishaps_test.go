package shrink_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestGuessesReplaceFaultsOfServersByWhatTheClientSaw(t *testing.T) {
	const sec = clock.Span(time.Second)
	s := scenarios.Servers()
	lost := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnReplying, Request: "create:/lock/*", Nth: 1}
	for name, c := range map[string]struct {
		faults   int
		pattern  string
		replaced bool
	}{"many": {3, "basic", true}, "one": {1, "basic", true}, "scripted": {3, "", false}} {
		p := s.Draw(1)
		p.Faults, p.Ops, p.Duration = nil, nil, 10*sec
		run := &shrink.Clues{Mishaps: []caveats.Mishap{{At: 2 * sec, Fault: lost}}}
		for i := range c.faults {
			p.Faults = append(p.Faults, fault.Clause{Kind: fault.Kill, Who: fault.Server(i + 1), At: 2 * sec, For: sec, Pattern: c.pattern})
			run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: 2 * sec, End: 3 * sec})
		}
		losesReply := func(q *scenarios.Plan) bool { return len(q.Faults) == 1 && q.Faults[0].Request == lost.Request }
		small, _ := unlimited.Guess(p, run, "lost", func(q *scenarios.Plan) bool { return slices.Equal(q.Faults, p.Faults) || losesReply(q) }, 100)
		require.Equal(t, c.replaced, losesReply(small), name)
	}
}
