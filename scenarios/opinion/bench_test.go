package opinion_test

import (
	"runtime/debug"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/opinion"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// BenchmarkShare runs a seed of each recipe by turns, as a hunt does, and measures which part of that the witness takes, and
// the invariants that hold at every moment. What those cost within a run is measured by showing them its facts again.
func BenchmarkShare(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(worker.GCPercent))
	all, runs := catalogue.Recipes(), 0
	var second, online, total time.Duration
	judge := func(s *scenarios.Scenario, p *scenarios.Plan, log *history.Log, out *outcome.Outcome) {
		began := time.Now()
		opinion.Judge{OneIn: 20}.Second(s, p, log, out)
		second += time.Since(began)
		began = time.Now()
		m := invariants.New(invariants.Majority(3))
		for i := range log.Facts {
			m.See(&log.Facts[i])
		}
		took := time.Since(began)
		online, total = online+took, total-took
	}
	for b.Loop() {
		s, seed := all[runs%len(all)], uint64(runs/len(all)+1)
		runs++
		began := time.Now()
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{Second: judge})
		total += time.Since(began)
		require.NotEqual(b, outcome.Unknown, out.Verdict, out.Reason)
	}
	b.ReportMetric(100*second.Seconds()/total.Seconds(), "%-witness")
	b.ReportMetric(100*online.Seconds()/total.Seconds(), "%-invariants")
}
