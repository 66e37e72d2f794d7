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

// stallOfThreeResets returns a plan and its clues. Without faults, its program writes only in its first three seconds.
func stallOfThreeResets(s *scenarios.Scenario) (*scenarios.Plan, *shrink.Clues) {
	const sec = clock.Span(time.Second)
	p := s.Draw(1)
	p.Faults, p.Ops, p.Duration = nil, nil, 10*sec
	run := &shrink.Clues{Evidence: map[string][]shrink.Event{"stall": {{Begin: 9 * sec, End: 9 * sec}}}}
	for i := range 3 {
		at := clock.Span(i+5) * sec
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Reset, Who: fault.Client(1), At: at, Pattern: "basic"})
		run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: at, End: at})
	}
	run.Requests = func([]byte) caveats.Timetable {
		return caveats.Timetable{{Class: "create:/jobs/*", Writes: true, Times: []clock.Span{sec, 3 * sec}}}
	}
	return p, run
}

func TestGuessesAimAtTheRequestsOfTheRunWithoutFaults(t *testing.T) {
	s := scenarios.Servers()
	p, run := stallOfThreeResets(s)
	for _, class := range []string{"delete:/claims/*", "create:/jobs/*"} {
		lost := fault.Clause{Kind: fault.Reset, Who: fault.It(), At: p.Faults[2].At, On: fault.OnReplying, Request: class, Nth: 1}
		run.Mishaps = append(run.Mishaps, caveats.Mishap{At: lost.At, Fault: lost})
	}
	small, _ := unlimited.Guess(p, run, "stall", func(q *scenarios.Plan) bool {
		return slices.ContainsFunc(q.Faults, func(c fault.Clause) bool { return c.Request != "" })
	}, 100)
	require.Len(t, small.Faults, 1)
	require.Equal(t, "at 3s on replying [create:/jobs/*] 1 reset it", small.Faults[0].String())
}

func TestGuessesMoveANeededFaultToAnotherClientAndMoment(t *testing.T) {
	s := scenarios.Servers()
	p, run := stallOfThreeResets(s)
	hitsBusyLeader := func(c fault.Clause) bool { return c.Who == fault.Client(2) && c.At < clock.Span(4*time.Second) }
	small, _ := unlimited.Guess(p, run, "stall", func(q *scenarios.Plan) bool {
		return len(q.Faults) == 3 || slices.ContainsFunc(q.Faults, hitsBusyLeader)
	}, 100)
	require.Len(t, small.Faults, 1)
}

// Another timing alone makes no plan smaller, so it must not count as progress.
func TestBriefShrinkingEndsIfAllClientsMustStay(t *testing.T) {
	s := scenarios.Servers()
	p, _ := stallOfThreeResets(s)
	needsAll := func(q *scenarios.Plan) bool { return len(q.Faults) == 3 }
	_, runs := shrink.LimitsOf(s, p, shrink.Premises{Clients: true}).ShrinkBriefly(p, needsAll, 100)
	require.Less(t, runs, 20)
}
