package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

func TestAnAssertionThatHoldsOnlyInAFurtherRunHasHeld(t *testing.T) {
	run := func(held int) judgedRun {
		assertions := []outcome.Assertion{{Kind: outcome.Sometimes, Name: "it gives up", True: held, False: 1}}
		out := &outcome.Outcome{Verdict: outcome.Pass, Declared: outcome.Declared{{Role: "worker", Assertions: assertions}}}
		return judgedRun{Answer: trial.Answer{Outcome: out}}
	}
	var c Config
	require.Len(t, c.merge([]judgedRun{run(0), run(0)}).Outcome.Declared.NeverHeld(), 1)
	require.Empty(t, c.merge([]judgedRun{run(0), run(1)}).Outcome.Declared.NeverHeld())
}

func TestAFurtherRunWithFaultsCanCompleteARecipe(t *testing.T) {
	run := func(fired int, n recorded.Recipes) judgedRun {
		out := &outcome.Outcome{Verdict: outcome.Pass, Recipes: &n, Faults: []outcome.FaultCount{{Pattern: "reconnects", Fired: fired}}}
		return judgedRun{Answer: trial.Answer{Outcome: out}}
	}
	incomplete := func(runs ...judgedRun) []string { return declared.Incomplete(new(Config).merge(runs).Outcome.Recipes) }
	waited, acquired := recorded.Recipes{Attempts: 2}, recorded.Recipes{Attempts: 1, Acquisitions: 1}

	require.Empty(t, incomplete(run(1, waited), run(1, waited), run(1, acquired)))
	require.Empty(t, incomplete(run(1, recorded.Recipes{Arrivals: 1}), run(1, recorded.Recipes{Arrivals: 2, Passes: 2})))
	require.Len(t, incomplete(run(1, waited), run(1, waited)), 1)
	require.Len(t, incomplete(run(1, waited), run(0, acquired)), 1, "the lock works only without faults")
	require.Empty(t, incomplete(run(1, acquired), run(1, recorded.Recipes{Arrivals: 1})), "a further run makes no hunt vacuous")
}

func TestASeedHasTheCompetitionOfItsFurtherRuns(t *testing.T) {
	first := []outcome.Check{{Name: "belief", Threats: map[string]int{declared.Contended: 0}}}
	deploy := []outcome.Check{{Name: "belief", Threats: map[string]int{declared.Contended: 2}}}
	seed := &outcome.Outcome{Checks: first}
	addPremises(seed, deploy)
	require.Equal(t, deploy, seed.Checks)
	require.Zero(t, first[0].Threats[declared.Contended], "the runner may give that run to another seed")
}
