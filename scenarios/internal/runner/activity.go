package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// activity returns what the clients did in the time for faults. It needs no hooks, so it leaves the timing of the run as it is.
func (w *world) activity(log *history.Log, step time.Duration) *aim.Activity {
	a := &aim.Activity{Step: clock.Span(step), Duration: clock.Span(w.plan.Duration), Ended: map[int]clock.Span{}}
	acquired, read := timesOf{origin: w.sim.ArmedAt()}, timesOf{origin: w.sim.ArmedAt()}
	for i := range log.Ops {
		switch op := &log.Ops[i]; {
		case op.Status != history.OK:
		case op.Kind == history.Acquire:
			acquired.add(op.Client, op.ReturnAt)
		case op.Kind == history.EffectRead:
			read.add(op.Client, op.ReturnAt)
		}
	}
	for i := range log.Facts {
		f := &log.Facts[i]
		switch at := clock.Span(f.At.Sub(w.sim.ArmedAt())); {
		case f.Kind == history.DeclaredLeader:
			acquired.add(f.Client, f.At)
		case f.Kind == history.Returned && f.Client > 0 && at < a.Duration: // later, programs are told to stop
			a.Ended[f.Client] = at
		case f.Kind == history.ClientStarted:
			delete(a.Ended, f.Client)
		}
	}
	a.Add(aim.Occasion{Event: fault.OnAcquire, Clients: acquired.clients}, acquired.times)
	a.Add(aim.Occasion{Event: fault.OnRead, Clients: read.clients}, read.times)
	if w.requests != nil {
		addRequests(a, w.requests, w.sim.ArmedAt())
	}
	return a
}

// timesOf collects when clients had one event.
type timesOf struct {
	origin  clock.Instant
	clients []int
	times   []clock.Span
}

func (t *timesOf) add(client int, at clock.Instant) {
	if client <= 0 || at < t.origin {
		return
	}
	if !slices.Contains(t.clients, client) {
		t.clients = append(t.clients, client)
	}
	t.times = append(t.times, clock.Span(at.Sub(t.origin)))
}

func addRequests(a *aim.Activity, requests *caveats.Observer, origin clock.Instant) {
	classes, senders := requests.Classes.Summaries(origin), map[string][]int{}
	for _, u := range requests.UsesAfter(0) {
		if !slices.Contains(senders[u.Class], u.Client) {
			senders[u.Class] = append(senders[u.Class], u.Client)
		}
	}
	for _, row := range requests.Timetable(origin) {
		number := 1 + slices.IndexFunc(classes, func(c caveats.Summary) bool { return c.Name == row.Class })
		o := aim.Occasion{Event: fault.OnRequest, Class: row.Class, Number: caveats.Numbered(number), Writes: row.Writes, Clients: senders[row.Class]}
		a.Add(o, row.Times)
	}
}
