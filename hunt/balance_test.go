package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAHuntThatLosesAnEntryHasNoVerdict(t *testing.T) {
	x := Run{
		Verdict: outcome.Fail,
		Ledger: []recorded.Entry{
			{Signature: "HERD: all", Count: 1, Ruling: recorded.Stands},
			{Signature: "test-failed: no", Count: 2, Ruling: recorded.Doubted, Warning: "gave-up"},
			{Count: 4, Ruling: recorded.Harmless, Excuse: recorded.Excused{Name: "sigterm"}},
		},
		Seen:     []Sight{{Rule: "HERD", Signature: "HERD: all"}},
		Warnings: []history.Warning{{Kind: "gave-up", Subject: "test-failed: no"}},
	}
	sum := func(x Run) *Summary {
		s := newSummary([]string{"HERD"})
		s.add(x, []string{"HERD"})
		return &s
	}
	b := sum(x).Ledger
	require.Equal(t, []int{7, 1, 2, 4}, []int{b.Entries, b.Accepted, b.Reported, b.Excused})
	require.Equal(t, verdict.Pass, sum(x).Verdict().Status)

	unseen, unwarned := x, x
	unseen.Seen, unwarned.Warnings = nil, nil
	require.True(t, sum(unseen).Verdict().Has(verdict.EntriesLost))
	require.True(t, sum(unwarned).Verdict().Has(verdict.EntriesLost))
}

func TestAnObservingRunCountsOnce(t *testing.T) {
	s := newSummary(nil)
	x := Run{Shared: []sharedRun{{
		Name: "root 1", Ledger: []recorded.Entry{{Count: 1, Ruling: recorded.Doubted, Warning: "gave-up"}}, Warnings: []history.Warning{{Kind: "gave-up"}},
		Attempts: []recorded.Property{{Kind: recorded.Attempt, Name: "lock", Judged: 5, Failed: 2}},
	}}}
	s.add(x, nil)
	s.add(x, nil)
	require.Equal(t, 1, s.Ledger.Reported)
	require.Equal(t, 1, s.Warnings[0].Runs)
	require.Equal(t, x.Shared[0].Attempts, recorded.Items(s.Recipes.Properties))
}
