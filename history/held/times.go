package held

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Interval is a stretch of virtual time. To is clock.Never if it does not end.
type Interval struct{ From, To clock.Instant }

// Length returns how long it lasts.
func (i Interval) Length() time.Duration { return i.To.Sub(i.From) }

// Between returns the interval from one instant to another.
func Between(from, to clock.Instant) Interval { return Interval{from, to} }

// Until returns the interval, ended by an instant at the latest.
func (i Interval) Until(end clock.Instant) Interval { return Interval{i.From, min(i.To, end)} }

// Touches reports whether two intervals share an instant, their ends included.
func (i Interval) Touches(o Interval) bool { return i.From <= o.To && o.From <= i.To }

// Intervals may overlap, and be in any order. Two that only touch stay apart.
type Intervals []Interval

// Longest returns the longest part of p that lies within one of the intervals.
func (all Intervals) Longest(p Interval) (best Interval) {
	for _, q := range all {
		if part := Between(max(p.From, q.From), min(p.To, q.To)); part.Length() > best.Length() {
			best = part
		}
	}
	return best
}

// Contain reports whether p lies within one of the intervals.
func (all Intervals) Contain(p Interval) bool {
	return slices.ContainsFunc(all, func(q Interval) bool { return q.From <= p.From && p.To <= q.To })
}

// Gaps returns the parts of p that none of the intervals covers, in order.
func (all Intervals) Gaps(p Interval) (free Intervals) {
	from := p.From
	for _, q := range slices.SortedFunc(slices.Values(all), func(a, b Interval) int { return cmp.Compare(a.From, b.From) }) {
		if to := min(q.From, p.To); to > from {
			free = append(free, Interval{from, to})
		}
		from = max(from, q.To)
	}
	if from < p.To {
		free = append(free, Interval{from, p.To})
	}
	return free
}

// Times is a set of instants: intervals that are sorted and disjoint.
type Times []Interval

// Union returns the instants that are in any of the lists. The lists need not be sorted.
func Union(lists ...[]Interval) (t Times) {
	all := slices.Concat(lists...)
	sorting.Func(all, func(a, b Interval) int { return cmp.Compare(a.From, b.From) })
	for _, i := range all {
		if last := len(t) - 1; last >= 0 && i.From <= t[last].To {
			t[last].To = max(t[last].To, i.To)
		} else if i.From <= i.To {
			t = append(t, i)
		}
	}
	return t
}

// Extended returns the set with each interval ending later by d.
func (t Times) Extended(d time.Duration) Times {
	longer := slices.Clone(t)
	for i := range longer {
		longer[i].To = After(longer[i].To, d)
	}
	return Union(longer)
}

// After is at.Add(d), except that never stays never.
func After(at clock.Instant, d time.Duration) clock.Instant {
	if at == clock.Never {
		return at
	}
	return at.Add(d)
}

// from returns the intervals that do not end before an instant.
func (t Times) from(at clock.Instant) Times {
	return t[sort.Search(len(t), func(i int) bool { return t[i].To >= at }):]
}

// Touches reports whether the set has an instant between from and to, both included.
func (t Times) Touches(from, to clock.Instant) bool {
	rest := t.from(from)
	return len(rest) > 0 && rest[0].From <= to
}

// LongestGap returns the longest stretch between from and to that has no instant of the set.
func (t Times) LongestGap(from, to clock.Instant) (longest Interval) {
	consider := func(gap Interval) {
		if gap.From < gap.To && gap.Length() > longest.Length() {
			longest = gap
		}
	}
	for _, i := range t.from(from) {
		if i.From > to {
			break
		}
		consider(Interval{from, i.From})
		from = max(from, i.To)
	}
	consider(Interval{from, to})
	return longest
}

// AtLeast returns the instants that are in n or more of the intervals.
func AtLeast(n int, all []Interval) Times {
	var starts, ends []clock.Instant
	for _, i := range all {
		if i.From <= i.To {
			starts, ends = append(starts, i.From), append(ends, i.To)
		}
	}
	sorting.Values(starts)
	sorting.Values(ends)
	var found []Interval
	for i := n - 1; i < len(starts); i++ { // i+1 have begun, so n are open until i+2-n have ended
		found = append(found, Interval{starts[i], ends[i+1-n]})
	}
	return Union(found)
}

// Complement returns the instants that are not in the set, and the ends of its intervals.
func (t Times) Complement() (rest Times) {
	from := clock.Instant(0)
	for _, i := range t {
		rest, from = append(rest, Interval{from, i.From}), i.To
	}
	return append(rest, Interval{from, clock.Never})
}
