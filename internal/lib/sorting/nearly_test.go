package sorting

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Whether few or many stand wrong, the order is that of a stable sort.
func TestArrange(t *testing.T) {
	type item struct{ key, at int }
	rapid.Check(t, func(t *rapid.T) {
		astray := rapid.SampledFrom([]int{0, 3, 1000}).Draw(t, "astray")
		list := make([]item, rapid.IntRange(0, 200).Draw(t, "items"))
		for i := range list {
			list[i] = item{i + rapid.IntRange(0, astray).Draw(t, "by"), i}
		}
		sorted := slices.Clone(list)
		slices.SortStableFunc(sorted, func(a, b item) int { return cmp.Compare(a.key, b.key) })
		Nearly(list, func(a, b *item) int { return cmp.Compare(a.key, b.key) })
		require.Equal(t, sorted, list)
	})
}
