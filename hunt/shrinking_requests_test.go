package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestShrinkingStartsWithTheNamesOfRequests(t *testing.T) {
	losing := func(class string) fault.Clause {
		return fault.Clause{Kind: fault.Reset, Who: fault.It(), On: fault.OnReplying, Nth: 1, Request: class}
	}
	p := scenarios.Servers().Draw(1)
	p.Faults = []fault.Clause{losing("#9"), losing("#2"), losing("")}
	seen := &outcome.Outcome{Faults: []outcome.FaultCount{{Request: "#9"}, {Request: "multi", Fired: 1}, {}}}
	s := &shrinking{Triager: Triager{Runs: 5, seen: seen}, found: &Found{Original: p}}
	s.smallest.Store(p)

	require.Equal(t, []fault.Clause{losing("multi"), losing("")}, s.nameRequests(func(*scenarios.Plan) bool { return true }).Faults)
	require.Same(t, p, s.nameRequests(func(*scenarios.Plan) bool { return false }))
}

func TestASpentBudgetLeavesNoUnfiredFault(t *testing.T) {
	p := scenarios.Servers().Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1)}, {Kind: fault.Reset, Who: fault.Client(2)}}
	s := &shrinking{Triager: Triager{Runs: 400, budget: effort.After(1, 1)}, found: &Found{Runs: fewestShrinkRuns}}
	s.best = &outcome.Outcome{Faults: []outcome.FaultCount{{}, {Fired: 1}}}
	s.smallest.Store(p)
	s.budget.Spend(1_000_000)

	require.Equal(t, p.Faults[1:], s.dropUnfired(p, func(*scenarios.Plan) bool { return true }).Faults)
	require.Same(t, p, s.dropUnfired(p, func(*scenarios.Plan) bool { return false }))
}
