package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// idleAmongSeveral returns the stalls of the locks that have a waiter and no holder, while others are in use.
func (m *moment) idleAmongSeveral() (all []stall) {
	for _, r := range m.several {
		if r.election {
			continue
		}
		free := m.freeSince(r)
		if free == clock.Never || m.isHandover(free) {
			continue
		}
		w := m.waiterFor(r)
		if w == nil {
			continue
		}
		s := stall{
			rule: LockGranted, shape: noGrant, since: max(free, w.At), evidence: []uint64{r.grants[len(r.grants)-1].evidence, w.Seq},
			text: fmt.Sprintf("%s has waited for %s since %s, although no program holds it", who(m, w.Client), r.name, w.At),
		}
		if head := m.firstAt(r.place); head != nil {
			s.shape, s.since = s.shape+outcome.Finer+behindNode, max(s.since, m.timeOf(head.created))
			m.blame(&s, head)
		}
		all = append(all, s)
	}
	return all
}

// freeSince returns when the last hold ended that may have blocked a resource, or clock.Never if one goes on.
func (m *moment) freeSince(r *resource) (at clock.Instant) {
	for _, other := range m.several {
		if m.independent(other, r) {
			continue
		}
		for _, g := range other.grants {
			at = max(at, m.endOf(g))
		}
	}
	return at
}

// firstAt returns the oldest existing node at a place, or nil.
func (m *moment) firstAt(p place) *ephemeral {
	if i := slices.IndexFunc(m.nodes, func(n *ephemeral) bool { return n.exists() && p.has(n.path) }); i >= 0 {
		return m.nodes[i]
	}
	return nil
}

// waiterFor returns the beginning of some process's wait for a lock, or nil. With several locks a declaration proves less,
// because a program may try one and go on to the next without declaring the failure.
func (m *moment) waiterFor(r *resource) *history.Fact {
	if r.path == "" {
		return last(m.waiting, func(w *history.Fact) bool {
			// A name that only one process uses may stand for any permit of a semaphore.
			isCommon := slices.ContainsFunc(r.grants, func(g *grant) bool { return g.client != w.Client })
			return string(w.Path) == r.name && isCommon && m.isLatestWait(w)
		})
	}
	blocked := m.firstAt(r.place) != nil
	for _, g := range m.guests {
		if w := m.waitAt(g, r, blocked); w != nil && m.isRunning(g.client, w.Seq) {
			return w
		}
	}
	return nil
}

// waitAt returns the beginning of a ZooKeeper client's wait for a lock, if its requests show that it still waits.
func (m *moment) waitAt(g *guest, r *resource, blocked bool) *history.Fact {
	since := g.born
	if own := last(r.grants, func(o *grant) bool { return o.client == g.client }); own != nil {
		since = max(since, own.from)
	}
	requests := m.requestsBetween(g.client, since, checkers.Endless)
	latest := last(requests, func(op *history.Op) bool { return op.Path != "" && within(op.Path, r.path) })
	if latest == nil {
		return nil
	}
	declared := m.declaredWait(g.client, r.name, since)
	if !blocked { // a watch of a missing node also stays when its client has lost interest
		if declared != nil && m.stillWatches(latest) && (m.isLatestWait(declared) || m.waitsInParallel(g.client)) {
			return declared
		}
		return nil
	}
	listing := last(requests, func(op *history.Op) bool { return op.Path == r.path.Parent() })
	looks := func(op *history.Op) bool {
		return op != nil && (m.now.Sub(op.CallAt) <= retryGap || m.stillWatches(op))
	}
	if !looks(latest) && !looks(listing) {
		return nil
	}
	if i := slices.IndexFunc(requests, func(op *history.Op) bool { return isCreate(op) && r.has(op.Path) }); i >= 0 {
		return waitFrom(requests[i], r.place)
	}
	return declared
}

// declaredWait returns a client's first AcquireBegan for a lock after a position, or nil. A failure names no lock, so it ends all waits.
func (m *moment) declaredWait(client int, lock string, after uint64) *history.Fact {
	for i := range m.Ops {
		if op := &m.Ops[i]; op.Client == client && (op.Kind == history.Phantom || op.Kind == history.Acquire && op.Status != history.OK) {
			after = max(after, op.Return)
		}
	}
	for i := range m.Facts {
		if f := &m.Facts[i]; f.Kind == history.AcquireBegan && f.Client == client && string(f.Path) == lock && f.Seq > after {
			return f
		}
	}
	return nil
}

// isLatestWait reports whether a process has declared nothing about locks since a wait began.
func (m *moment) isLatestWait(w *history.Fact) bool {
	return w == last(m.waiting, func(o *history.Fact) bool { return o.Client == w.Client })
}

// waitsInParallel reports whether a process has ever got another lock than the one that it had asked for last.
func (m *moment) waitsInParallel(client int) bool {
	var asked []*history.Fact
	for i := range m.Facts {
		if f := &m.Facts[i]; f.Kind == history.AcquireBegan && f.Client == client {
			asked = append(asked, f)
		}
	}
	return slices.ContainsFunc(m.grants, func(g *grant) bool {
		latest := last(asked, func(f *history.Fact) bool { return f.Seq < g.from })
		return g.client == client && !g.election && latest != nil && string(latest.Path) != g.name
	})
}

// standsBy reports whether a holder waits for other locks as the owner of a shard does, which is no deadlock: it waits for
// several at once, and its own is not taken in turns.
func (m *moment) standsBy(g *grant) bool {
	latest := last(m.waiting, func(w *history.Fact) bool { return w.Client == g.client })
	another := func(w *history.Fact) bool { return w.Client == g.client && w.Path != latest.Path }
	return m.holdRules && slices.ContainsFunc(m.waiting, another) && m.hasSessions() && !m.isTakenInTurns(g.name)
}
