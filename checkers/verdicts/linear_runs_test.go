package verdicts

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

// Mistakes break the models, too, in the plans that are kept of them; and what does it right does not.
func TestMistakesHaveNoOrder(t *testing.T) {
	for id, judge := range map[string]checkers.Checker{
		"B05": linear.Lock(), "B39": linear.Lock(), "B07": linear.Counter(), "B36": linear.Election(), "B45": linear.Config(),
		"B58": linear.DoubleBarrier(), "B65": linear.PriorityQueue(), "B66": linear.Semaphore(2), "B69d": linear.ReadWrite(),
	} {
		t.Run(id, func(t *testing.T) {
			pairs := catalogue.Pairs()
			pair := pairs[slices.IndexFunc(pairs, func(p catalogue.Pair) bool { return p.ID == id })]
			saved, err := os.ReadFile(filepath.Join("..", "..", "scenarios", "catalogue", "testdata", "naive", id+".json"))
			require.NoError(t, err)
			plan, err := scenarios.ParsePlan(saved)
			require.NoError(t, err)

			out, _ := scenarios.Run(pair.Naive, plan, scenarios.Options{History: true})
			require.Equal(t, outcome.Fail, judge.Check(out.History).Verdict)
			out, _ = scenarios.Run(pair.Fixed, pair.On(plan, pair.Fixed), scenarios.Options{History: true})
			require.Equal(t, outcome.Pass, judge.Check(out.History).Verdict)
		})
	}
}

// What clients of all policies say of their calls has one order, node by node, under every fault.
func TestCallsHaveOneOrder(t *testing.T) {
	s := scenarios.Calls()
	for seed := uint64(1); seed <= 12; seed++ {
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{History: true})
		got := linear.Node().Check(out.History)
		require.Equal(t, outcome.Pass, got.Verdict, "seed %d: %v %s", seed, got.Findings, got.Reason)
	}
}
