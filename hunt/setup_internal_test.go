package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestAMistakenCallHidesNoConfirmedLoss(t *testing.T) {
	s, end := &scenarios.Scenario{Name: "store"}, &history.End{}
	h := &hunt{seen: []Found{{Scenario: s, Outcome: &outcome.Outcome{History: &history.Log{End: end}}}}}
	j, mistaken := job{first: trial.Trial{Of: trial.ProfileOf(s)}}, judgedRun{}
	mistaken.Outcome = &outcome.Outcome{Setup: &history.SetupError{Kind: history.ImpossibleAck}}
	require.Error(t, h.checkSetup(j, mistaken), "the same mistake may have caused the earlier loss")

	end.LossConfirmed = true
	require.NoError(t, h.checkSetup(j, mistaken))
	require.Len(t, h.summary.Warnings, 1)
}

func TestTheMostBasicAnomalyIsFirst(t *testing.T) {
	var all []outcome.Finding
	for _, signature := range []string{
		"G0: with real-time order", "G2-item: in committed transactions", "internal: own appends",
		"G0: in committed transactions", "lost-append: missing after the faults",
	} {
		all = append(all, outcome.Finding{Class: outcome.Bug, Signature: signature})
		require.Equal(t, signature, Telling(all).Signature)
	}
}
