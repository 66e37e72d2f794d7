package hunt

import (
	"bytes"
	"reflect"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// sharedTime returns the time until which the runs of two plans should be alike. A wrong answer only costs time, because
// a run checks every snapshot against its tape.
func sharedTime(a, b *scenarios.Plan) time.Duration {
	untimed := func(p scenarios.Plan) []byte {
		p.Faults, p.Lasting, p.Ops, p.Duration = nil, nil, nil, 0
		return p.Compact()
	}
	// Finding the points of slow threads reads too much memory for a tape.
	if !bytes.Equal(untimed(*a), untimed(*b)) || slices.ContainsFunc(b.Faults, isSlowThread) {
		return 0
	}
	until := min(a.Duration, b.Duration)
	until = firstDifference(a.Faults, b.Faults, until, func(c fault.Clause) clock.Span { return c.At })
	until = firstDifference(a.Ops, b.Ops, until, func(op workloads.Op) clock.Span { return op.At })
	return time.Duration(until)
}

// firstDifference returns the earliest time of an element that only one list has, or else latest.
func firstDifference[T fault.Clause | workloads.Op](a, b []T, latest clock.Span, at func(T) clock.Span) clock.Span {
	b = slices.Clone(b)
	for _, x := range a {
		if i := slices.IndexFunc(b, func(y T) bool { return at(x) == at(y) && reflect.DeepEqual(x, y) }); i >= 0 {
			b = slices.Delete(b, i, i+1)
		} else {
			latest = min(latest, at(x))
		}
	}
	for _, y := range b {
		latest = min(latest, at(y))
	}
	return latest
}
