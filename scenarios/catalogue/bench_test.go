package catalogue

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// BenchmarkRecipes runs a seed of each recipe by turns, with all its checks. Memory is collected
// as in the workers of a hunt.
func BenchmarkRecipes(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(worker.GCPercent))
	all, runs := Recipes(), 0
	for b.Loop() {
		s, seed := all[runs%len(all)], uint64(runs/len(all)+1)
		runs++
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{})
		require.NotEqual(b, outcome.Unknown, out.Verdict, out.Reason)
	}
	b.ReportMetric(float64(runs)/b.Elapsed().Seconds(), "runs/s")
}
