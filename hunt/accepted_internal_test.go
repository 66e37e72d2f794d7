package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAnAcceptanceCountsRuns(t *testing.T) {
	accept := []string{"r", "r", "r [limitation]", "r [misuse]"}
	s := newSummary(accept)
	s.add(Run{Verdict: outcome.Fail, Seen: []Sight{
		{Rule: "r", Signature: "r: expired", Class: outcome.Limitation},
		{Rule: "r", Signature: "r: live", Class: outcome.Bug},
	}}, accept)
	require.Equal(t, map[string]int{"r": 1, "r [limitation]": 1, "r [misuse]": 0}, s.Accepted)
	require.Len(t, s.Warnings, 1)
	require.Equal(t, "r: live", s.Warnings[0].Subject)
}

func TestARecipeMustCompleteInSomeRun(t *testing.T) {
	s := newCounts()
	s.count(Run{Verdict: outcome.Pass, Recipes: &recorded.Recipes{Attempts: 1, Acquisitions: 1, Arrivals: 2}})
	require.Equal(t, []string{"a barrier was reached 2 times, and passed in no run"}, s.gaps())
	s.count(Run{Verdict: outcome.Pass, Recipes: &recorded.Recipes{Attempts: 1, Arrivals: 3, Passes: 3}})
	require.Empty(t, s.gaps())
}
