package reports_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestOnlyAgreeingReplaysAreDeterministic(t *testing.T) {
	t.Parallel()
	a, b := &outcome.Outcome{Tier: "A"}, &outcome.Outcome{Exact: true, Tier: "B"}
	for want, f := range map[string]reports.Finding{
		"deterministic, replayed 20 of 20":    {Outcome: b, Record: reports.Record{Replays: reports.Replays{Reproduced: 20, Of: 20}}},
		"replays differ, replayed 20 of 20":   {Outcome: b, Record: reports.Record{Replays: reports.Replays{Reproduced: 20, Of: 20}, Mismatches: 1}},
		"replays differ, replayed 10 of 20":   {Outcome: b, Record: reports.Record{Replays: reports.Replays{Reproduced: 10, Of: 20}}},
		"stock Go runtime, replayed 20 of 20": {Outcome: a, Record: reports.Record{Replays: reports.Replays{Reproduced: 20, Of: 20}}},
	} {
		require.Equal(t, want, f.Confirmed())
	}
}
