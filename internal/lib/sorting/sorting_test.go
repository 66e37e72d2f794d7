package sorting

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Stored digests can depend on the order of ties.
func TestTheResultsAreThoseOfPackageSlices(t *testing.T) {
	byTens := func(a, b int) int { return a/10 - b/10 }
	rapid.Check(t, func(t *rapid.T) {
		length := rapid.IntRange(0, 300).Draw(t, "length")
		list := rapid.SliceOfN(rapid.IntRange(0, 99), length, length).Draw(t, "list")
		after := func(sort func([]int, func(a, b int) int)) []int {
			sorted := slices.Clone(list)
			sort(sorted, byTens)
			return sorted
		}
		require.Equal(t, after(slices.SortFunc), after(Func))
		require.Equal(t, after(slices.SortStableFunc), after(Stable))

		require.Equal(t, slices.Sorted(slices.Values(list)), Sorted(slices.Values(list)))

		set := map[int]bool{}
		for _, n := range list {
			set[n] = true
		}
		require.Equal(t, slices.Sorted(maps.Keys(set)), Keys(set))
	})
}
