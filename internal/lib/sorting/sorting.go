package sorting

import (
	"cmp"
	"iter"
	"slices"
	"sort"
)

// Func is slices.SortFunc. Both run the same algorithm, so tied elements end in the same order.
func Func[S ~[]E, E any](s S, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.Slice(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// Stable is slices.SortStableFunc.
func Stable[S ~[]E, E any](s S, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// Values is slices.Sort.
func Values[S ~[]E, E cmp.Ordered](s S) {
	if len(s) > 1 {
		sort.Slice(s, func(i, j int) bool { return cmp.Less(s[i], s[j]) })
	}
}

// Sorted is slices.Sorted.
func Sorted[E cmp.Ordered](values iter.Seq[E]) []E {
	all := slices.Collect(values)
	Values(all)
	return all
}

// Keys is slices.Sorted(maps.Keys(m)), and so nil for an empty map.
func Keys[M ~map[K]V, K cmp.Ordered, V any](m M) []K {
	if len(m) == 0 {
		return nil
	}
	keys := make([]K, 0, len(m))
	for key := range m { //tidy:order-free they are sorted next
		keys = append(keys, key)
	}
	Values(keys)
	return keys
}
