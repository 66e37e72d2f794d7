package plots

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// builder turns evidence into marks.
type builder struct{ *chart }

// add records a mark, if its row and a part of its time are shown.
func (b *builder) add(k kind, who actor.Actor, from, to clock.Instant) {
	b.addNamed(k, who, from, to, "")
}

func (b *builder) addNamed(k kind, who actor.Actor, from, to clock.Instant, name string) {
	from = min(max(from, 0), b.end)
	to = min(max(to, from), b.end)
	if row, ok := b.rowOf[who]; ok && b.axis.shows(seconds(from), seconds(to)) {
		b.marks = append(b.marks, mark{kind: k, row: row, from: from, to: to, name: shown(name)})
	}
}

// barKinds are the states that a timeline draws.
var barKinds = map[actor.State]kind{
	actor.Holding: belief, actor.Elected: elected, actor.InSession: session,
	actor.Leading: leading, actor.Following: running, actor.Looking: running,
}

func (b *builder) bars(bars []travel.Bar) {
	for _, bar := range bars {
		switch k, drawn := barKinds[bar.State]; {
		case k == belief || k == elected:
			b.addNamed(k, bar.Host, bar.Start, bar.End, bar.Text)
		case drawn:
			b.add(k, bar.Host, bar.Start, bar.End)
		}
	}
}

// requests shows how long each request took. An error code of the service is a reply like any other.
func (b *builder) requests(ops []history.Op) {
	for _, op := range requestsOf(ops) {
		switch who := actor.Process(op.Client); {
		case op.Return == 0:
			b.add(failed, who, op.CallAt, b.end)
		case op.Status == history.Unknown || op.Status == history.Fail && op.Code == 0:
			b.add(failed, who, op.CallAt, op.ReturnAt)
		default:
			b.add(request, who, op.CallAt, op.ReturnAt)
		}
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
			b.add(k, actor.Process(op.Client), at, at)
		}
		if ok && op.Kind == history.EffectWrite && op.ReturnAt.Sub(op.CallAt) >= lateWrite {
			b.add(request, actor.Process(op.Client), op.CallAt, at)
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
