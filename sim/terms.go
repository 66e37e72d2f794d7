package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// terms follows how long clients hold a lock or lead, for fault.OnHolding. A term's length is known only when it is over, so
// the last one that ended serves as the estimate.
type terms struct {
	since      map[int]clock.Instant // by client: when its open term began
	last       time.Duration
	ops, facts int // how much of the history has been read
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
	late := min(t.last*3/4, w.cfg.Session/4) // a leader's term may never end
	if late == 0 {
		w.ClientDid(client, fault.OnHolding)
		return
	}
	w.later(now.Add(late), func() {
		t.readEnds(w.Log)
		if since, open := t.since[client]; open && since == now {
			w.ClientDid(client, fault.OnHolding)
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
		if f := &log.Facts[t.facts]; f.Kind == history.DeclaredNotLeader || f.Kind == history.ClientStarted {
			t.end(f.Client, f.At)
		}
	}
}

func (t *terms) end(client int, at clock.Instant) {
	if since, open := t.since[client]; open {
		t.last = max(0, at.Sub(since))
		delete(t.since, client)
	}
}

// awaitsHolder reports whether a fault has yet to be triggered by a holder.
func (w *World) awaitsHolder() bool {
	for _, i := range w.waiting.on[fault.OnHolding] {
		if e := w.ledger[i]; e.Seen < e.Clause.Nth {
			return !w.healed
		}
	}
	return false
}
