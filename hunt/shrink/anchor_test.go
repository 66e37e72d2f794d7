package shrink_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// A fault that came soon behind a restart waits for that, and still comes behind it when the restart is later.
func TestAnAnchoredFaultFollowsItsOccasion(t *testing.T) {
	s := scenarios.Servers()
	p := s.WithoutFaults().Draw(1)
	p.Scenario, p.Faults = s.Name, []fault.Clause{{Kind: fault.Restart, Who: fault.Server(1), At: 5e9}, {Kind: fault.Pause, Who: fault.Server(2), At: 55e8, For: 1e9}}
	seen := mustRun(t, s, p, scenarios.Options{History: true}).History

	require.Equal(t, p, shrink.Anchor(p, seen, func(*scenarios.Plan) bool { return false }, plenty), "the failure comes first")

	q := shrink.Anchor(p, seen, func(*scenarios.Plan) bool { return true }, plenty)
	require.Equal(t, p.Faults[0], q.Faults[0], "nothing had happened just before")
	require.Equal(t, fault.Clause{Kind: fault.Pause, Who: fault.Server(2), For: q.Faults[1].For, On: fault.OnSynced, Of: fault.Server(1), Nth: 2}, q.Faults[1])

	q.Faults[0].At += 4e9
	facts := mustRun(t, s, q, scenarios.Options{History: true}).History.Facts
	over := slices.IndexFunc(facts, func(f history.Fact) bool { return f.Kind == history.FaultOff && f.Note == q.Faults[1].String() })
	require.InDelta(t, 105e8, int64(facts[over].At), 2e8)
}

func TestServersAreTakenAwayDownToThree(t *testing.T) {
	p := scenarios.Ensemble("many", 7, 2).Draw(1)
	for needs, left := range map[int][2]int{1: {3, 0}, 4: {5, 0}, 8: {8, 1}} {
		small, _ := shrink.Plan(p, func(q *scenarios.Plan) bool { return q.Servers >= needs }, plenty)
		require.Equal(t, left, [2]int{small.Servers, small.Observers})
	}
}

// A failure that hangs on all that came before it loses what came behind it in a few runs.
func TestWhatComesBehindAFailureGoesFirst(t *testing.T) {
	p := scenarios.Wire().WithoutFaults().Draw(1)
	early := func(p *scenarios.Plan) int {
		return len(slices.DeleteFunc(slices.Clone(p.Ops), func(o workloads.Op) bool { return o.At >= clock.Span(5e9) }))
	}
	small, _ := shrink.Plan(p, func(q *scenarios.Plan) bool { return early(q) == early(p) }, 6)
	require.Len(t, small.Ops, early(p))
}

func mustRun(t *testing.T, s *scenarios.Scenario, p *scenarios.Plan, o scenarios.Options) *outcome.Outcome {
	t.Helper()
	require.NoError(t, s.Admit(p))
	out, clean := scenarios.Run(s, p, o)
	require.True(t, clean)
	return out
}
