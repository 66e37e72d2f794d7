package fieldtree

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// Preserves reports whether a change from before to after visibly kept what others had changed since read. It did if it moved
// those values further in the same direction, as an increment or an append does, or if it changed only other values.
//
// In doubt the answer is false. A stale write can store the very value that it overwrites, so a change that does nothing does not
// count. Nor does one that changes a struct and leaves a field that others changed: that may be a new token beside a stale
// balance. Entries of one array, slice or map are independent of each other.
func Preserves(read, before, after *Tree) bool {
	if read == nil || before == nil || after == nil {
		return false
	}
	c := compare(*read, *before, *after)
	return c&overwritten == 0 && c&(advanced|added) != 0 && c&(advanced|kept) != 0
}

// changes is a set of what happened to the values of a tree.
type changes uint8

const (
	added       changes = 1 << iota // only this change touched the value
	kept                            // only others did
	advanced                        // both did, in the same direction
	overwritten                     // both did, in any other way
)

func compare(read, before, after Tree) changes {
	c := compareValue(read.number, before.number, after.number) | compareValue(read.fraction, before.fraction, after.fraction)
	text := compareValue(read.text, before.text, after.text)
	if text == advanced && !strings.HasPrefix(after.text, before.text) {
		text = overwritten
	}
	c |= text
	keptField := false
	for i := range max(len(read.elements), len(before.elements), len(after.elements)) {
		e := compare(read.element(i), before.element(i), after.element(i))
		if before.kind == reflect.Slice && i >= len(read.elements) && e&advanced != 0 {
			e |= overwritten // both appended at this index
		}
		c, keptField = c|e, keptField || e == kept && before.kind == reflect.Struct
	}
	if keptField && c != kept {
		c |= overwritten
	}
	keys := map[string]Tree{}
	for _, t := range []Tree{read, before, after} {
		maps.Copy(keys, t.entries)
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		c |= compare(read.entries[key], before.entries[key], after.entries[key])
	}
	return c
}

func compareValue[T cmp.Ordered](read, before, after T) changes {
	switch others, own := cmp.Compare(before, read), cmp.Compare(after, before); {
	case others == 0 && own == 0:
		return 0
	case others == 0:
		return added
	case own == 0:
		return kept
	case own == others:
		return advanced
	}
	return overwritten
}
