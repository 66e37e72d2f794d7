package sim

import (
	"cmp"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// terms follows how long clients hold a lock or lead, for fault.OnHolding and fault.OnStaying. A term's length is known only
// when it is over, so those that have ended serve as estimates.
type terms struct {
	since      map[int]clock.Instant // by client: when its open term began
	last       time.Duration
	shortest   time.Duration // 0 until a term has ended
	ops, facts int           // how much of the history has been read
}

// termBegan schedules the event of a client that has just acquired a lock or become leader.
func (w *World) termBegan(client int) {
	t, now := &w.waiting.terms, w.Kernel.Now()
	if t.since == nil {
		t.since, t.last = map[int]clock.Instant{}, w.cfg.Session
	}
	t.readEnds(w.Log)
	if _, open := t.since[client]; open { // a nested lock, or a leader that repeats its declaration
		return
	}
	t.since[client] = now
	if w.awaits(fault.OnStaying) {
		w.duringTerm(client, max(t.shortest*3/2, min(shortTurn, w.cfg.Session/4)), fault.OnStaying)
	}
	if w.awaits(fault.OnHolding) {
		w.duringTerm(client, min(t.last*3/4, w.cfg.Session/4), fault.OnHolding) // a leader's term may never end
	}
}

// shortTurn is a term that ends before most leases could, so cutting its holder off shows no second one.
const shortTurn = time.Second

// duringTerm reports an event after some time, if the term that a client has just begun lasts so long.
func (w *World) duringTerm(client int, after time.Duration, event string) {
	t, now := &w.waiting.terms, w.Kernel.Now()
	if after == 0 {
		w.ClientDid(client, event)
		return
	}
	w.later(now.Add(after), func() {
		t.readEnds(w.Log)
		if since, open := t.since[client]; open && since == now {
			w.ClientDid(client, event)
		}
	})
}

// readEnds closes the terms that have ended since the last call.
func (t *terms) readEnds(log *history.Log) {
	for ; t.ops < len(log.Ops); t.ops++ {
		if op := &log.Ops[t.ops]; op.Kind == history.Release || op.Kind == history.Lost {
			t.end(op.Client, op.CallAt)
		}
	}
	for ; t.facts < len(log.Facts); t.facts++ {
		if f := &log.Facts[t.facts]; f.Kind == history.DeclaredNotLeader || f.Kind == history.ClientStarted || f.Kind == history.Started {
			t.end(f.Client, f.At)
		}
	}
}

func (t *terms) end(client int, at clock.Instant) {
	if since, open := t.since[client]; open {
		t.last = max(0, at.Sub(since))
		t.shortest = min(cmp.Or(t.shortest, t.last), max(1, t.last))
		delete(t.since, client)
	}
}

// awaitsHolder reports whether a fault has yet to be triggered by a holder.
func (w *World) awaitsHolder() bool { return w.awaits(fault.OnHolding) || w.awaits(fault.OnStaying) }

func (w *World) awaits(event string) bool {
	for _, i := range w.waiting.on[event] {
		if e := w.ledger[i]; e.Seen < e.Clause.Nth {
			return !w.healed
		}
	}
	return false
}
