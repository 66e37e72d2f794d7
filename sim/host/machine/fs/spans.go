package fs

import "slices"

// span is the integers in [from, to).
type span struct{ from, to int }

// spans is a set of integers. Invariant: its spans are sorted and not empty, and no two touch.
type spans []span

func (s spans) has(i int) bool {
	at, _ := slices.BinarySearchFunc(s, i, func(x span, i int) int { return x.to - 1 - i })
	return at < len(s) && s[at].from <= i
}

func (s spans) overlaps(from, to int) bool {
	return slices.ContainsFunc(s, func(x span) bool { return x.from < to && from < x.to })
}

func (s spans) count() (n int) {
	for _, x := range s {
		n += x.to - x.from
	}
	return n
}

func (s *spans) add(from, to int) {
	*s = slices.DeleteFunc(*s, func(x span) bool {
		touches := x.from <= to && from <= x.to
		if touches {
			from, to = min(from, x.from), max(to, x.to)
		}
		return touches
	})
	at, _ := slices.BinarySearchFunc(*s, from, func(x span, from int) int { return x.from - from })
	*s = slices.Insert(*s, at, span{from, to})
}

func (s *spans) remove(from, to int) {
	if from >= to {
		return
	}
	var rest spans
	for _, x := range *s {
		if x.from < from {
			rest = append(rest, span{x.from, min(x.to, from)})
		}
		if x.to > to {
			rest = append(rest, span{max(x.from, to), x.to})
		}
	}
	*s = rest
}
