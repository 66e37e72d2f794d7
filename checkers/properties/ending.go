package properties

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

// Programs that end by themselves take their ephemeral nodes with them, and may clean up. A function of the tree that this
// breaks is no finding. One that never held, or that their work has broken, still is: it may be about what they leave.

// shutdownTime is how long before its exit a program's transactions may belong to its end.
const shutdownTime = 2 * time.Second

// ending is the end of all programs that have used ZooKeeper.
type ending struct {
	index  *held.Index
	last   clock.Instant // when the last of them returned
	healed clock.Instant // the end of the faults
	stay   time.Duration
}

// endingBefore returns nil if one of them still runs at the end of a wait, and so could have repaired the tree.
func (set Set) endingBefore(log *history.Log, end *history.Fact) *ending {
	x := held.Of(log)
	if x.Healed == nil {
		return nil
	}
	g := &ending{index: x, healed: x.Healed.At, stay: end.Guest.Wait.Stay}
	for process := range set.Processes { //tidy:order-free finds a maximum
		if len(x.Sessions(process)) == 0 {
			continue
		}
		returned := x.Process(process).Returned
		if returned == nil || returned.Seq > end.Seq {
			return nil
		}
		g.last = max(g.last, returned.At)
	}
	if g.last == 0 {
		return nil
	}
	return g
}

// breach is the transaction with which a function last stopped holding.
type breach struct {
	at        clock.Instant
	settled   bool // it had held for long enough after the faults
	shutdown  bool // its author was about to exit, or had
	deletes   bool // it only deleted nodes
	ephemeral bool // all of those were ephemeral
}

func (g *ending) describe(r *replay, heldSince clock.Instant) breach {
	b := breach{at: r.at, settled: r.at.Sub(max(heldSince, g.healed)) >= g.stay}
	t := r.state.last
	if t == nil { // the ensemble has lost data
		return b
	}
	returned := g.index.Process(t.Author).Returned
	b.shutdown, b.deletes, b.ephemeral = returned != nil && returned.At <= r.at.Add(shutdownTime), true, true
	for _, c := range t.changes {
		b.deletes = b.deletes && c.fact.Guest.Missing
		b.ephemeral = b.ephemeral && c.fact.Guest.Missing && r.state.entry(string(c.fact.Path)).before.stat.EphemeralOwner != 0
	}
	return b
}

// lastBreach returns nil if the function never held. A moment for which it holds because a program has left does not count:
// of two masters, one ends first.
func (g *ending) lastBreach(order *replay, e *evaluation, end uint64) (last *breach) {
	holds, since := false, clock.Instant(0)
	for more := true; more; more = order.next(end) {
		changed := e.update() && holds == e.failed
		if e.panicked != nil { // a condition need not expect the states before the end of the faults
			e.panicked, holds, last = nil, false, nil
		}
		if !changed {
			continue
		}
		switch b := g.describe(order, since); {
		case holds:
			holds, last = false, &b
		case !b.shutdown || !b.ephemeral || !g.isFinal(b):
			holds, since = true, order.at
		}
	}
	return last
}

// isFinal reports whether the programs have ended before they had the time to recover from a transaction.
func (g *ending) isFinal(b breach) bool { return g.last.Sub(max(b.at, g.healed)) <= g.stay }

// spareEnding withdraws the failure of a function that the end of the programs has broken. Unless that was only the end of their
// sessions, the tally leads to a warning.
func (set Set) spareEnding(log *history.Log, p Property, c *condition, end *history.Fact) {
	g := set.endingBefore(log, end)
	if g == nil {
		return
	}
	e := &evaluation{property: p}
	b := g.lastBreach(set.newReplay(log, newState([]*Tree{&e.tree})), e, end.Seq)
	switch {
	case b == nil || !g.isFinal(*b):
	case b.ephemeral && b.shutdown && g.last >= g.healed:
		c.ended = true
	case b.ephemeral || b.shutdown && (b.deletes || b.settled):
		c.ended, c.tally.EndedFalse = true, 1
		if !b.settled {
			c.tally.Judged = 0
		}
	}
}

// firstForcedChange returns the position at which an interrupted test first changes the tree. Such a test was written to run
// for ever, so its invariants are not meant for what its fixtures do then.
func firstForcedChange(x *held.Index) uint64 {
	interrupted := map[int]uint64{}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == factkind.TestInterrupted {
			interrupted[f.Client] = f.Seq
		}
	}
	for _, t := range x.Transactions() {
		if since, is := interrupted[t.Author]; is && t.Seq > since && len(t.Changes) > 0 {
			return t.Seq
		}
	}
	return held.Endless
}
