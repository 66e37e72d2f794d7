package progress

import (
	"cmp"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// The names of the events in which a built-in client records the state of its session.
const (
	connecting   = "session connecting"
	connected    = "session connected"
	disconnected = "session disconnected"
)

// absence is an interval in which a running client had no connection.
type absence struct {
	held.Interval
	first *history.Op
}

// absences returns those of all clients.
func (d *Disturbances) absences() (all []absence) {
	open := map[int]int{} // the index of each client's latest absence, until an event ends it
	for i := range d.log.Ops {
		op := &d.log.Ops[i]
		if op.Source != history.FromSession {
			continue
		}
		if at, is := open[op.Client]; is {
			all[at].To = min(all[at].To, op.CallAt)
			delete(open, op.Client)
		}
		if op.Name == connecting || op.Name == disconnected {
			open[op.Client], all = len(all), append(all, absence{held.Between(op.CallAt, d.Death(op)), op})
		}
	}
	return all
}

// Death returns when the incarnation of the client that began an operation ended, or clock.Never.
func (d *Disturbances) Death(op *history.Op) clock.Instant {
	for _, f := range d.deaths {
		if f.Client == op.Client && f.Seq > op.Call {
			return f.At
		}
	}
	return clock.Never
}

// Span returns how long an operation lasted: until it returned, its client died, or the history ends.
func (d *Disturbances) Span(op *history.Op) held.Interval {
	if op.Return != 0 {
		return held.Between(op.CallAt, op.ReturnAt)
	}
	return held.Between(op.CallAt, min(d.Death(op), d.End))
}

// disconnected returns when a client, or any client, had no connection.
func (d *Disturbances) disconnected(client int) (all []held.Interval) {
	for _, a := range d.absences() {
		if client == everyone || a.first.Client == client {
			all = append(all, a.Interval)
		}
	}
	return all
}

// abandoned returns when a session was still open although its client had died or given it up. Its nodes block others.
func (d *Disturbances) abandoned() (all []held.Interval) {
	closed := map[wire.SessionID]clock.Instant{}
	for i := range d.log.Facts {
		if f := &d.log.Facts[i]; f.Kind == history.SessionClosed {
			closed[f.Session] = max(closed[f.Session], f.At)
		}
	}
	last := map[wire.SessionID]*history.Op{}
	for i := range d.log.Ops {
		if op := &d.log.Ops[i]; op.Source == history.FromSession && op.Session != 0 {
			last[op.Session] = op
		}
	}
	for session, op := range last { //tidy:order-free held.Union sorts them
		from := op.CallAt
		if op.Name == connected {
			from = d.Death(op)
		}
		if from != clock.Never {
			all = append(all, held.Between(from, cmp.Or(closed[session], clock.Never)))
		}
	}
	return all
}
