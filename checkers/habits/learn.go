package habits

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The times of a run that shows the habits.
const (
	// UsualLearning is how long it lasts, and LongLearning how long if something recurs too seldom for that.
	UsualLearning = 65 * time.Second
	LongLearning  = 250 * time.Second
	// FormerLongLearning is that time before engine 14.
	FormerLongLearning = 210 * time.Second
	// LeastLearning is the shortest period that is looked at.
	LeastLearning = 40 * time.Second
	// longestGap lets a task be a habit that sleeps for a minute between its turns.
	longestGap = 80 * time.Second
	// seldom is the shortest pause for which a longer run is worth its time.
	seldom = 12 * time.Second
)

// manyNames is how many names in one directory are taken for ids, although they have no digits.
const manyNames = 7

// Learn returns the habits that a run without faults has had since an instant.
func (t *Traffic) Learn(since clock.Instant) (all []Habit) {
	families, names := map[Class][]sighting{}, map[Class]int{}
	for _, c := range t.classes() {
		if h, lasts := t.habitOf(c, t.seen[c], since); lasts {
			all = append(all, h)
		} else if strings.HasPrefix(c.Of, "/") {
			family := Class{c.Kind, path.Join(path.Dir(c.Of), "*")}
			families[family] = append(families[family], t.seen[c]...)
			names[family]++
		}
	}
	for family, seen := range families { //tidy:order-free the result is sorted
		sortByTime(seen)
		known := slices.ContainsFunc(all, func(h Habit) bool { return h.Class == family })
		if h, lasts := t.habitOf(family, seen, since); lasts && names[family] >= manyNames && !known {
			all = append(all, h)
		}
	}
	sorting.Func(all, func(a, b Habit) int { return a.compare(b.Class) })
	for i, h := range all {
		all[i].Personal = slices.ContainsFunc(all, func(other Habit) bool { return t.differByProcess(h.Class, other.Class) })
	}
	return slices.DeleteFunc(all, func(h Habit) bool { return t.needsContention(h.Class, since) })
}

func (t *Traffic) habitOf(c Class, seen []sighting, since clock.Instant) (Habit, bool) {
	gap, lasts := t.longestPause(seen, since)
	if !lasts || c.Kind == Release && !t.passesOn(c) {
		return Habit{}, false
	}
	h := Habit{Class: c, Gap: clock.Span(gap.Round(time.Millisecond))}
	h.Missing = !slices.ContainsFunc(seen, func(s sighting) bool { return !s.missing })
	for _, own := range byProcess(seen) {
		if _, lasts := t.longestPause(own, since); lasts {
			h.Processes++
		}
	}
	h.Processes, h.Backlogs = max(h.Processes, 1), t.backlogsOf(c, seen, since)
	return h, true
}

// longestPause also reports whether the sightings last from an instant until now. They must recur at least three times, and
// the pause at the end must be like the earlier ones, because work that has just ended leaves one too.
func (t *Traffic) longestPause(seen []sighting, since clock.Instant) (gap time.Duration, lasts bool) {
	var first, inner time.Duration
	last, began := since, false
	for _, s := range seen {
		switch {
		case s.to < since:
			continue
		case began:
			inner = max(inner, s.from.Sub(last))
		default:
			first, began = max(0, s.from.Sub(since)), true
		}
		last = max(last, min(s.to, t.now))
	}
	gap = max(first, inner, t.now.Sub(last))
	return gap, began && gap <= min(t.now.Sub(since)/3, longestGap) && t.now.Sub(last) <= 2*inner+time.Second
}

// byProcess splits sightings, in the order of the processes' first ones.
func byProcess(seen []sighting) (all [][]sighting) {
	for _, s := range seen {
		i := slices.IndexFunc(all, func(own []sighting) bool { return own[0].process == s.process })
		if i < 0 {
			i, all = len(all), append(all, nil)
		}
		all[i] = append(all[i], s)
	}
	return all
}

// differByProcess reports whether two classes have one process each, and paths that are alike, such as /status/a and /status/b.
func (t *Traffic) differByProcess(a, b Class) bool {
	const commonStart = 3
	areAlike := len(a.Of) == len(b.Of) && len(a.Of) > commonStart && a.Of[:commonStart] == b.Of[:commonStart]
	if _, differInOne := differingName(a.Of, b.Of); a.Kind != b.Kind || !areAlike || !differInOne {
		return false
	}
	ofA, ofB := byProcess(t.seen[a]), byProcess(t.seen[b])
	return len(ofA) == 1 && len(ofB) == 1 && ofA[0][0].process != ofB[0][0].process
}

// needsContention reports whether a class looks at ephemeral nodes that come and go, as a waiter for a lock does. A fault can
// shift the turns of correct rivals apart for good.
func (t *Traffic) needsContention(c Class, since clock.Instant) bool {
	ended := func(s sighting) bool { return s.to > since && !s.isHeld() }
	return (c.Kind == Read || c.Kind == Watch) && slices.ContainsFunc(t.seen[Class{Ephemeral, c.Of}], ended)
}

// HasSeldomWork reports whether something has begun or recurred since an instant, but too seldom to be known as a habit yet.
func (t *Traffic) HasSeldomWork(since clock.Instant) bool {
	return slices.ContainsFunc(t.classes(), func(c Class) bool {
		seen := t.seen[c]
		if _, lasts := t.longestPause(seen, since); lasts {
			return false
		}
		if !t.former && seen[0].from > since {
			return true
		}
		for i := 1; i < len(seen); i++ {
			if seen[i].from > since && seen[i].from.Sub(min(seen[i-1].to, t.now)) > seldom {
				return true
			}
		}
		return false
	})
}
