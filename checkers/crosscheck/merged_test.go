package crosscheck_test

import (
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var mergedSeeds = flag.Uint64("merged.seeds", slowtest.Size[uint64](1, 3), "of each recipe, with transactions that come within a state")

// A campaign meets a committed transaction that no server has applied once in many thousand runs. Here it is arranged.
func TestTransactionsThatNobodyAppliesRaiseNoAlarm(t *testing.T) {
	slowtest.Mark(t)
	met := 0
	for _, s := range append(catalogue.Recipes(), scenarios.Calls()) {
		for seed := range *mergedSeeds {
			out, _ := scenarios.Run(s, withinAState(s, seed+1), scenarios.Options{History: true, Second: crossCheck(0)})
			for _, f := range out.Findings() {
				t.Errorf("%s, seed %d: %s: %s", s.Name, seed+1, f.Signature, f.Message)
			}
			if onlyMerged(out.History.Facts) {
				met++
			}
		}
	}
	t.Log(met, "runs had one")
	require.Positive(t, met)
}

// withinAState lets the leader log what nobody else does, be elected again, and die when it has sent its state.
func withinAState(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p := s.Draw(seed)
	at := millis(int(rng.New(seed).Between(1000, 12_000)))
	p.Knobs.CommitLog = 1
	p.Faults = []fault.Clause{
		{Kind: fault.SlowDisk, Who: fault.Server(1), At: at, For: millis(1000), Extra: millis(2000)},
		{Kind: fault.SlowDisk, Who: fault.Server(2), At: at, For: millis(1000), Extra: millis(2000)},
		{Kind: fault.PowerLoss, Who: fault.Server(1), At: at + millis(1000), For: millis(10)},
		{Kind: fault.PowerLoss, Who: fault.Server(2), At: at + millis(1000), For: millis(10)},
		{Kind: fault.Reset, Who: fault.Server(3), At: at + millis(1005)},
		{Kind: fault.Kill, Who: fault.Server(3), At: at + millis(1011), For: millis(6000), On: fault.OnRestored, Nth: 1},
	}
	return p
}

func onlyMerged(facts []history.Fact) bool {
	return slices.ContainsFunc(facts, func(m history.Fact) bool {
		return m.Kind == history.Merged && !slices.ContainsFunc(facts, func(f history.Fact) bool { return f.Kind == history.Applied && f.Zxid == m.Zxid })
	})
}
