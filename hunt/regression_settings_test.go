package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestAFindingThatIsOnlyAcceptedIsNotFixed(t *testing.T) {
	saved := &Saved{Record: reports.Record{Finding: outcome.Finding{Rule: "process-crash", Class: outcome.Bug, Signature: "process-crash: in f"}}}
	moved := outcome.Finding{Rule: "process-crash", Class: outcome.Bug, Signature: "process-crash: in g"}
	for _, c := range []struct {
		record   *Saved
		accepted string
		want     State
	}{{saved, moved.Rule, Expected}, {nil, moved.Rule, Expected}, {saved, moved.Signature, ""}} {
		g, x := &regression{record: c.record}, Classified{}
		g.Accepted = []string{c.accepted}
		x.Outcome = &outcome.Outcome{Verdict: outcome.Fail, Checks: []outcome.Check{{Findings: []outcome.Finding{moved}}}}
		g.fails(&x)
		require.Equal(t, c.want, x.State, c.accepted)
	}
}

func TestAnUnchangedRunThatOnlyWarnsIsNotFixed(t *testing.T) {
	g := &regression{record: &Saved{Record: reports.Record{Digest: "same", Finding: outcome.Finding{Rule: "process-crash"}}}}
	for _, digest := range []string{"same", "other"} {
		run := &outcome.Outcome{Verdict: outcome.Pass, Digest: digest, Warnings: []history.Warning{{Rule: "process-crash"}}}
		require.Equal(t, digest == "same", g.hasOtherSettings(&checked{Exact: run}))
	}
}
