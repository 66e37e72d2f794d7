package caveats

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Timetable says when a run sent the requests of each class. A run with one more fault is the same until that begins, so a
// fault that aims by the timetable fires.
type Timetable []Sent

// Sent has the times of one class, in order.
type Sent struct {
	Class  string       `json:"class"`
	Writes bool         `json:"writes,omitempty"`
	Times  []clock.Span `json:"times"`
}

// Timetable returns that of the run, in whole milliseconds from an origin.
func (o *Observer) Timetable(origin clock.Instant) (t Timetable) {
	rows := map[string]int{}
	for _, r := range o.sent {
		i, known := rows[r.class.Name]
		if !known {
			i, rows[r.class.Name] = len(t), len(t)
			t = append(t, Sent{Class: r.class.Name, Writes: r.class.writes})
		}
		at := max(0, o.Log.Ops[r.op].CallAt.Sub(origin))
		t[i].Times = append(t[i].Times, clock.Span(at.Truncate(time.Millisecond)))
	}
	return t
}

// Of returns the row for a value of fault.Clause.Request, with the name that the class has in this run. The row has no
// times if the run had no such request. Named is false for a selector that is no name, such as a number.
func (t Timetable) Of(selector string) (row Sent, named bool) {
	class := strings.TrimPrefix(selector, Unguarded(""))
	if IsNumbered(class) || !strings.Contains(class, ":") {
		return Sent{}, false
	}
	i := slices.IndexFunc(t, func(s Sent) bool { return s.Class == class })
	if i < 0 {
		i = slices.IndexFunc(t, func(s Sent) bool { return generalizes(class, s.Class) || generalizes(s.Class, class) })
	}
	if i < 0 {
		return Sent{}, true
	}
	return t[i], true
}

// Before returns the classes whose requests were all sent before a time.
func (t Timetable) Before(at clock.Span) (classes []string) {
	for _, row := range t {
		if slices.Max(row.Times) < at {
			classes = append(classes, row.Class)
		}
	}
	return classes
}

// Writes returns the times of all writes, in order.
func (t Timetable) Writes() (times []clock.Span) {
	for _, row := range t {
		if row.Writes {
			times = append(times, row.Times...)
		}
	}
	sorting.Values(times)
	return times
}
