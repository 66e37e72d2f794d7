package lab

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// failingWorkers fail each run. One that reads the stacks has its own digest.
type failingWorkers struct {
	Workers
	readDigest string
	runs       int
}

func (w *failingWorkers) Audits() bool       { return true }
func (w *failingWorkers) Notices() io.Writer { return io.Discard }

func (w *failingWorkers) Carry(o trial.Order) (x trial.Result, _ error) {
	w.runs++
	reads := o.Keep.Has(trial.ProcessSites)
	x.Outcome = &outcome.Outcome{Verdict: outcome.Fail, Tier: "process", Exact: true, Digest: "plain"}
	x.Outcome.History = &history.Log{Annotations: &recorded.Annotations{Readable: true, HasSites: reads}}
	if reads {
		x.Outcome.Digest = w.readDigest
	}
	return x, nil
}

func TestTheAuditOfAFailingSavedPlanReadsItsLinesUnlessThatChangesTheRun(t *testing.T) {
	p := scenarios.Servers().Draw(1)
	p.Root, p.Engine = &resolved.Root{Noise: 1}, scenarios.Engine
	for digest, runs := range map[string]int{"plain": 2, "disturbed": 3} {
		workers := &failingWorkers{readDigest: digest}
		out, err := New(workers).Runner(t.Context()).Outcome(trial.Profile{Name: p.Scenario}.Trial(trial.Saved, p, trial.History))
		require.NoError(t, err)
		require.Equal(t, runs, workers.runs, digest)
		require.Equal(t, "plain", out.Digest)
		require.Equal(t, digest == "plain", out.History.Annotations.HasSites)
	}
}
