package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestCostlyRunsGetFewerRunsOfShrinking(t *testing.T) {
	const seed = 10_000
	for work, runs := range map[uint64]int{seed / 100: 400, seed / 10: 170, seed: 17, 10 * seed: fewestShrinkRuns} {
		s := &shrinking{Triager: Triager{Runs: 400, budget: effort.After(5, 5*seed)}, found: &Found{}}
		s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, 2)})
		for ; s.affordable(); s.found.Runs++ {
			s.budget.Spend(work)
		}
		require.Equal(t, runs, s.found.Runs, "each with the work %d", work)
	}
}

func TestAFindingOfLivenessGetsTriesWhileItHasManyFaults(t *testing.T) {
	for faults, runs := range map[int]int{1: 1, 2: livenessTries} {
		s := &shrinking{Triager: Triager{Runs: 400, budget: effort.After(1, 1)}, found: &Found{}, liveness: true, best: &outcome.Outcome{}}
		s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, faults)})
		for ; s.affordable(); s.found.Runs++ {
			s.budget.Spend(1_000_000)
		}
		require.Equal(t, runs, s.found.Runs)
	}
}

func TestRealClientsGetMoreTriesWhileTheirPlanIsTooLargeToRead(t *testing.T) {
	for faults, runs := range map[int]int{readableFaults: livenessTries / 2, readableFaults + 1: livenessTries} {
		s := &shrinking{Triager: Triager{Runs: 400, Quick: true, budget: effort.After(1, 1)}, found: &Found{}, ofClients: true}
		s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, faults)})
		for ; s.affordable(); s.found.Runs++ {
			s.budget.Spend(1_000_000)
		}
		require.Equal(t, runs, s.found.Runs)
	}
}

func TestABrokenInvariantGetsTriesUnlessItsServersAreCostly(t *testing.T) {
	for costly, runs := range map[bool]int{false: livenessTries, true: fewestShrinkRuns} {
		s := &shrinking{Triager: Triager{Runs: 400, Quick: costly, budget: effort.After(1, 1)}, found: &Found{}}
		s.keep.Invariant = true
		s.smallest.Store(&scenarios.Plan{GuestServers: costly, Faults: make([]fault.Clause, 20)})
		for ; s.affordable(); s.found.Runs++ {
			s.budget.Spend(1_000_000)
		}
		require.Equal(t, runs, s.found.Runs)
	}
}

func TestTheSearchForAWorseFindingTakesAPartOfTheBudget(t *testing.T) {
	for class, want := range map[outcome.Class]int{outcome.Bug: 0, outcome.Limitation: 8} {
		h := &hunt{Config: Config{ShrinkByCost: true, Extra: 30}, summary: Summary{Runs: 1}}
		run := &outcome.Outcome{Events: 10_000}
		f := Seen(scenarios.Guests("g", 3, 1, 4e9, 10e9, func(*guest.Process, []workloads.Op) {}), nil, run, outcome.Finding{Class: class})
		h.countWork(run)
		require.Same(t, h.budgetFor(f), h.budgetFor(f), "findings share it")
		for ; !h.ends(f); h.summary.Runs++ {
			h.countWork(run)
		}
		require.Equal(t, want, h.summary.Runs-1, class)
	}
}

func TestShrinkingLeavesAFixedSystemSomethingToPass(t *testing.T) {
	acknowledging := func(writes int) *outcome.Outcome {
		return &outcome.Outcome{Checks: []outcome.Check{{Name: opname.Acknowledged, Examined: writes}}}
	}
	plan := func(ops ...workloads.Op) *scenarios.Plan {
		return &scenarios.Plan{GuestServers: true, Duration: 5, Ops: ops}
	}
	early, late := workloads.Op{At: 1}, workloads.Op{At: 9}
	s := &shrinking{Triager: Triager{seen: acknowledging(9)}, found: &Found{Original: plan(early, late)}}
	s.originalRun = s.runOriginal
	require.True(t, s.lacksWorkload(plan()))
	require.True(t, s.lacksWorkload(plan(late)))
	require.False(t, s.lacksWorkload(plan(early)))
	require.True(t, s.losesWrites(acknowledging(0)))
	require.False(t, s.losesWrites(acknowledging(1)))
	s.seen = acknowledging(0)
	require.False(t, s.losesWrites(acknowledging(0)), "the bug itself may prevent them")
}

func TestOnlyAHuntOfProcessesGoesOnAfterALimitation(t *testing.T) {
	processes := scenarios.Guests("p", 3, 1, 4e9, 10e9, nil)
	processes.Roles = []scenarios.Role{{Name: "client", Count: 1, Command: &scenarios.Command{Args: []string{"true"}}}}
	limitation, bug := outcome.Finding{Checker: "effects", Class: outcome.Limitation}, outcome.Finding{Checker: "grants", Class: outcome.Bug}
	ends := func(s *scenarios.Scenario, findings ...outcome.Finding) bool {
		h := &hunt{Config: Config{PastLimitations: true}}
		for _, f := range findings {
			h.seen = append(h.seen, Found{Scenario: s, Finding: f})
		}
		return h.enough()
	}
	require.False(t, ends(processes, limitation))
	require.True(t, ends(processes, limitation, bug))
	require.True(t, ends(scenarios.Servers(), limitation))
	require.Less(t, rank(bug, true), rank(limitation, true), "what ended the hunt is reported first")
}

func TestACrashIsReportedBeforeTheStallThatItCauses(t *testing.T) {
	crash := outcome.Finding{Rule: "process-crash", Class: outcome.Bug}
	for _, rule := range []string{"leader-elected", "eventually"} {
		require.Equal(t, crash, Telling([]outcome.Finding{{Rule: rule, Class: outcome.Bug}, crash}))
	}
}

func TestACheapPlanGetsTriesUntilItHasFewFaults(t *testing.T) {
	for faults, tries := range map[int]bool{fewFaults: false, fewFaults + 1: true} {
		s := &shrinking{found: &Found{Runs: fewestShrinkRuns}}
		s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, faults)})
		require.Equal(t, tries, s.hasTriesLeft())
	}
}

func TestRealClientsGetTriesBeyondTheBudget(t *testing.T) {
	for _, ofClients := range []bool{false, true} {
		s := &shrinking{Triager: Triager{Quick: true}, found: &Found{Runs: fewestShrinkRuns}, ofClients: ofClients}
		s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, fewFaults+1)})
		require.Equal(t, ofClients, s.hasTriesLeft())
	}
}

func TestTheFindingsOfAHuntThatKeepsGoingShareABudget(t *testing.T) {
	h := &hunt{Config: Config{ShrinkByCost: true, KeepGoing: true}}
	run := &outcome.Outcome{Events: 10_000}
	f := Seen(scenarios.Guests("g", 3, 1, 4e9, 10e9, func(*guest.Process, []workloads.Op) {}), nil, run, outcome.Finding{})
	f.Budget = h.budgetFor(f)
	for range 39 {
		h.countWork(run)
	}
	require.Same(t, f.Budget, h.budgetFor(f))
	h.triaged = []triaged{{f, Found{Runs: livenessTries}}}
	s := &shrinking{Triager: Triager{Quick: true, earlierTries: h.triesFrom(f.Budget)}, found: &Found{}, ofClients: true}
	s.smallest.Store(&scenarios.Plan{Faults: make([]fault.Clause, 9)})
	require.False(t, s.hasTriesLeft())

	h.countWork(run)
	later := h.budgetFor(f)
	require.NotSame(t, f.Budget, later, "a long search earns a new one")
	require.Zero(t, h.triesFrom(later))
}
