package sim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// takeoverStep is how often a fault looks for a takeover. It is short, so that the old holder returns during the new one's term.
const takeoverStep = 20 * time.Millisecond

// takeover is a fault that lasts until another process declares the lock or the leadership that its target had.
type takeover struct {
	w          *World
	clause     int
	began      clock.Instant
	deposed    claim
	ops, facts int // how much of the history has been read
}

// claim says that a process has acquired a lock, or leads.
type claim struct {
	process  int
	name     string
	position uint64
}

// awaitTakeover is called when clause i has just begun.
func (w *World) awaitTakeover(i int) {
	t := &takeover{w: w, clause: i, began: w.Kernel.Now(), deposed: claim{process: processOf(w.waiting.who[i])}}
	for _, c := range t.newClaims() {
		if c.process == t.deposed.process && c.position > t.deposed.position {
			t.deposed = c
		}
	}
	t.poll()
}

// poll keeps the time for faults open, for as long again as the fault has lasted: a client that doubles its pauses needs that to return.
func (t *takeover) poll() {
	w, now := t.w, t.w.Kernel.Now()
	if w.active[t.clause] == nil {
		return
	}
	w.scaledEnd = max(w.scaledEnd, now.Add(takeoverStep+now.Sub(t.began)))
	takesOver := func(c claim) bool { return c.name == t.deposed.name && c.process != t.deposed.process }
	if slices.ContainsFunc(t.newClaims(), takesOver) {
		w.lift(t.clause)
		return
	}
	w.later(now.Add(takeoverStep), t.poll)
}

// newClaims returns those since the last call. A guest's acquire enters the history when it has ended.
func (t *takeover) newClaims() (all []claim) {
	log := t.w.Log
	for ; t.ops < len(log.Ops); t.ops++ {
		if op := &log.Ops[t.ops]; op.Kind == history.Acquire && op.Status == history.OK {
			all = append(all, claim{op.Client, op.Name, op.Return})
		}
	}
	for ; t.facts < len(log.Facts); t.facts++ {
		if f := &log.Facts[t.facts]; f.Kind == history.DeclaredLeader {
			all = append(all, claim{f.Client, string(f.Path), f.Seq})
		}
	}
	return all
}
