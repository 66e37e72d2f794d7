package plots

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// builder turns evidence into marks.
type builder struct{ *chart }

// add records a mark, if its row and a part of its time are shown.
func (b *builder) add(k kind, who source, from, to clock.Instant) { b.addNamed(k, who, from, to, "") }

func (b *builder) addNamed(k kind, who source, from, to clock.Instant, name string) {
	from = min(max(from, 0), b.end)
	to = min(max(to, from), b.end)
	if row, ok := b.rowOf[who]; ok && b.axis.shows(seconds(from), seconds(to)) {
		b.marks = append(b.marks, mark{kind: k, row: row, from: from, to: to, name: shown(name)})
	}
}

// servers shows when each server ran, and when it led.
func (b *builder) servers(facts []history.Fact) {
	up, leads := newIntervals[source](), newIntervals[source]()
	for i := range facts {
		f := &facts[i]
		who := source{serverRank, f.Server}
		switch f.Kind {
		case history.Started:
			up.begin(who, f.At)
		case history.Stopped, history.Halted:
			up.end(who, f.At)
			leads.end(who, f.At)
		case history.Role:
			leads.end(who, f.At)
			if f.Upgrade(); f.Role == history.Leading {
				leads.begin(who, f.At)
			}
		}
	}
	b.addIntervals(running, up)
	b.addIntervals(leading, leads)
}

// requests shows how long each request took. An error code of the service is a reply like any other.
func (b *builder) requests(ops []history.Op) {
	for _, op := range requestsOf(ops) {
		switch who := sourceOf(op.Client); {
		case op.Return == 0:
			b.add(failed, who, op.CallAt, b.end)
		case op.Status == history.Unknown || op.Status == history.Fail && op.Code == 0:
			b.add(failed, who, op.CallAt, op.ReturnAt)
		default:
			b.add(request, who, op.CallAt, op.ReturnAt)
		}
	}
}

func (b *builder) addIntervals(k kind, iv *intervals[source]) {
	iv.endAll(b.end)
	for _, v := range iv.all {
		b.add(k, v.key, v.from, v.to)
	}
}

// lateWrite is the delay from which a write to a resource also shows when it was sent.
const lateWrite = 100 * time.Millisecond

// instants shows the operations that are points.
func (b *builder) instants(ops []history.Op) {
	for i := range ops {
		op := &ops[i]
		k, at, ok := point(op)
		if ok {
			b.add(k, sourceOf(op.Client), at, at)
		}
		if ok && op.Kind == history.EffectWrite && op.ReturnAt.Sub(op.CallAt) >= lateWrite {
			b.add(request, sourceOf(op.Client), op.CallAt, at)
		}
	}
}

// point says as what, and when, an operation is drawn. What returned is drawn there.
func point(op *history.Op) (k kind, at clock.Instant, ok bool) {
	at = op.ReturnAt
	if op.Return == 0 {
		at = op.CallAt
	}
	switch op.Kind {
	case history.Phantom:
		return phantom, at, true
	case history.EffectRead:
		return read, at, op.Status == history.OK
	case history.EffectWrite:
		return effect(op), at, true
	}
	return 0, 0, false
}

func effect(op *history.Op) kind {
	switch {
	case op.Status == history.Fail:
		return refused
	case op.Status == history.OK || op.Version > 0:
		return accepted
	}
	return unanswered
}

// intervals pairs beginnings with ends by key, in order of beginning.
type intervals[K comparable] struct {
	all  []interval[K]
	open map[K][]int
}

type interval[K comparable] struct {
	key      K
	from, to clock.Instant
}

func newIntervals[K comparable]() *intervals[K] { return &intervals[K]{open: map[K][]int{}} }

func (s *intervals[K]) begin(key K, at clock.Instant) {
	s.open[key] = append(s.open[key], len(s.all))
	s.all = append(s.all, interval[K]{key: key, from: at, to: clock.Never})
}

// end closes the oldest open interval of the key, if there is one.
func (s *intervals[K]) end(key K, at clock.Instant) {
	if waiting := s.open[key]; len(waiting) > 0 {
		s.all[waiting[0]].to = at
		s.open[key] = waiting[1:]
	}
}

// endAll closes what is still open.
func (s *intervals[K]) endAll(at clock.Instant) {
	for i := range s.all {
		if s.all[i].to == clock.Never {
			s.all[i].to = at
		}
	}
	clear(s.open)
}
