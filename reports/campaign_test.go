package reports

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFindability(t *testing.T) {
	for rate, want := range map[float64]int{1: 1, 0.5: 7, 0.01: 459, 0.001: 4603} {
		require.Equal(t, want, cleanRuns(rate), rate)
	}
	c := Campaign{Findings: []Entry{{ID: "rare", Rate: Share{1, 1000}}, {ID: "of no run"}}}
	require.Equal(t, [][]string{{"rare", "", "1 of 1000 seeds (0.02 to 0.56 %)", "4603", "26084"}}, c.FindabilityTable().Rows)
}

func TestAHuntInDoubtIsNotClean(t *testing.T) {
	c := Campaign{Scenarios: []string{"lock"}, Runs: 3}
	require.Equal(t, "lock: nothing found in 3 seeds", c.Headline())
	c.Doubts = []string{"the canary was missed"}
	require.Equal(t, "lock: no verdict in 3 seeds", c.Headline())
}
