package jepsen

import (
	"cmp"
	"fmt"
	"slices"
)

// ordering is a field that can order events.
type ordering struct {
	field   string
	has     func(e *event) bool
	compare func(a, b *event) int
}

var (
	byIndex = ordering{":index", func(e *event) bool { return e.index >= 0 }, func(a, b *event) int { return cmp.Compare(a.index, b.index) }}
	byTime  = ordering{":time", func(e *event) bool { return e.timed }, func(a, b *event) int {
		return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.subtime, b.subtime))
	}}
)

// survey returns how many events have the field, and the first that is less than the one before it.
func (o ordering) survey(events []*event) (have int, backwards *event) {
	var previous *event
	for _, e := range events {
		if !o.has(e) {
			continue
		}
		if have++; previous != nil && backwards == nil && o.compare(previous, e) > 0 {
			backwards = e
		}
		previous = e
	}
	return have, backwards
}

func (o ordering) sorted(events []*event) []*event {
	return slices.SortedStableFunc(slices.Values(events), o.compare)
}

// repeated returns the first of sorted events that equals the one before it.
func (o ordering) repeated(sorted []*event) *event {
	for i := 1; i < len(sorted); i++ {
		if o.compare(sorted[i-1], sorted[i]) == 0 {
			return sorted[i]
		}
	}
	return nil
}

// order is the real-time order of clients' events.
type order struct {
	events []*event
	ties   bool   // events with the same :time are concurrent
	note   string // empty if the file's order was right
}

// orderOf prefers :index, which is what Jepsen's checkers go by, to :time, and both to the order in the file.
func orderOf(events []*event) (order, error) {
	indexed, indexBack := byIndex.survey(events)
	timed, timeBack := byTime.survey(events)
	if indexed == len(events) {
		sorted := byIndex.sorted(events)
		switch repeated := byIndex.repeated(sorted); {
		case repeated == nil && indexBack == nil:
			return order{events: events}, nil
		case repeated == nil:
			return order{sorted, false, reordered(byIndex, indexBack)}, nil
		case indexBack != nil && timed < len(events):
			return order{}, errorAt(repeated.line, ":index %d occurs twice and there is no :time, so the order of events is unknown", repeated.index)
		}
	}
	switch {
	case timeBack != nil && timed == len(events):
		return order{byTime.sorted(events), true, reordered(byTime, timeBack)}, nil
	case timeBack != nil:
		return order{events, false, incomplete(byTime, timeBack)}, nil
	case indexBack != nil && timed < len(events):
		return order{events, false, incomplete(byIndex, indexBack)}, nil
	}
	return order{events: events}, nil
}

func reordered(o ordering, at *event) string {
	return fmt.Sprintf("events are ordered by %s, which goes back at line %d", o.field, at.line)
}

func incomplete(o ordering, at *event) string {
	return fmt.Sprintf("%s goes back at line %d, but not all events have one, so they stay in the file's order", o.field, at.line)
}
