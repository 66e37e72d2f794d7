package search

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// withCode runs a strategy on twelve equal scenarios. Every run reaches ten features, and those that more returns.
func withCode(t *testing.T, name string, tries uint64, more func(n uint64, x Try) []uint32) (all []Try) {
	t.Helper()
	var equal []*scenarios.Scenario
	for i := range 12 {
		equal = append(equal, scenarios.Ensemble(string(rune('a'+i)), 1, 0))
	}
	s, err := New(name, equal, 1)
	require.NoError(t, err)
	for n := range tries {
		x := s.Next(n)
		s.Learn(x, Seen{Events: 5000, Code: append([]uint32{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}, more(n, x)...)})
		all = append(all, x)
	}
	return all
}

func TestAScenarioThatStillReachesNewCodeGetsMoreRuns(t *testing.T) {
	t.Parallel()
	runs := map[string]int{}
	for _, x := range withCode(t, Portfolio, 600, func(n uint64, x Try) []uint32 {
		if x.Scenario.Name == "c" {
			return []uint32{10 + uint32(n)}
		}
		return nil
	}) {
		runs[x.Scenario.Name]++
	}
	require.Len(t, runs, 12)
	for name, n := range runs {
		require.Greater(t, n, 8, "%s is starved", name)
		require.True(t, name == "c" || runs["c"] > 4*n, "%v", runs)
	}
}

func TestThePlanThatReachedRareCodeIsMutated(t *testing.T) {
	t.Parallel()
	const lucky = 48 // a plan that was drawn, not mutated
	mutations := func(rare ...uint32) (n int) {
		all := withCode(t, Guided, 300, func(n uint64, _ Try) []uint32 {
			if n == lucky {
				return rare
			}
			return nil
		})
		for _, x := range all[lucky+1:] {
			if x.Scenario == all[lucky].Scenario && x.Plan.Seed == by(Guided, all[lucky].Plan.Seed) {
				n++
			}
		}
		return n
	}
	require.Zero(t, mutations())
	require.Greater(t, mutations(10), 5)
}

func TestAScenarioGetsTimeByItsWeight(t *testing.T) {
	t.Parallel()
	for _, code := range [][]uint32{nil, {0, 1, 2}} {
		light, heavy := scenarios.Ensemble("light", 1, 0), scenarios.Ensemble("heavy", 1, 0)
		heavy.Weight = 9
		s, err := New(Portfolio, []*scenarios.Scenario{light, heavy}, 1)
		require.NoError(t, err)
		runs := map[*scenarios.Scenario]int{}
		for n := range uint64(200) {
			x := s.Next(n)
			s.Learn(x, Seen{Events: 5000, Code: code})
			runs[x.Scenario]++
		}
		require.Greater(t, runs[heavy], 2*runs[light], "with coverage: %v", code != nil)
	}
}
