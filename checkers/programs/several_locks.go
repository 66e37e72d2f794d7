package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// idleAmongSeveral returns the stalls of the locks that have a waiter and no holder, while others are in use.
func (m *moment) idleAmongSeveral() (all []stall) {
	for _, r := range m.Several() {
		if r.Election {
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
			rule: LockGranted, shape: noGrant, since: max(free, w.At), evidence: []uint64{r.Holds[len(r.Holds)-1].Evidence, w.Seq},
			text: fmt.Sprintf("%s has waited for %s since %s, although no program holds it", who(m, w.Client), r.Name, w.At),
		}
		s.Name = r.Name
		if head := m.firstAt(r.Place); head != nil {
			s.shape, s.since = s.shape+outcome.Finer+behindNode, max(s.since, m.TimeOf(head.Created))
			m.blame(&s, head)
		}
		all = append(all, s)
	}
	return all
}

// freeSince returns when the last hold ended that may have blocked a resource, or clock.Never if one goes on.
func (m *moment) freeSince(r *held.Resource) (at clock.Instant) {
	for _, other := range m.Several() {
		if m.Independent(other, r) {
			continue
		}
		for _, g := range other.Holds {
			at = max(at, g.EndAt)
		}
	}
	return at
}

// firstAt returns the oldest existing node at a place, or nil.
func (m *moment) firstAt(p held.Place) *held.Node {
	if i := slices.IndexFunc(m.Nodes(), func(n *held.Node) bool { return n.Exists() && p.Has(n.Path) }); i >= 0 {
		return m.Nodes()[i]
	}
	return nil
}

// waiterFor returns the beginning of some process's wait for a lock, or nil. With several locks a declaration proves less,
// because a program may try one and go on to the next without declaring the failure.
func (m *moment) waiterFor(r *held.Resource) *held.Wait {
	if r.Path == "" {
		return held.Last(m.waiting, func(w *held.Wait) bool {
			// A name that only one process uses may stand for any permit of a semaphore.
			isCommon := slices.ContainsFunc(r.Holds, func(g *held.Hold) bool { return g.Client != w.Client })
			return string(w.Path) == r.Name && isCommon && m.isLatestWait(w)
		})
	}
	blocked := m.firstAt(r.Place) != nil
	for _, g := range m.Processes {
		if w := m.waitAt(g, r, blocked); w != nil && m.IsRunning(g.Client, w.Seq) {
			return w
		}
	}
	return nil
}

// waitAt returns the beginning of a ZooKeeper client's wait for a lock, if its requests show that it still waits.
func (m *moment) waitAt(g *held.Process, r *held.Resource, blocked bool) *held.Wait {
	since := g.Born
	if own := held.Last(r.Holds, func(o *held.Hold) bool { return o.Client == g.Client }); own != nil {
		since = max(since, own.From)
	}
	requests := m.Requests(g.Client, since, checkers.Endless)
	latest := held.Last(requests, func(op *history.Op) bool { return op.Path != "" && held.Within(op.Path, r.Path) })
	if latest == nil {
		return nil
	}
	declared := m.declaredWait(g.Client, r.Name, since)
	if !blocked { // a watch of a missing node also stays when its client has lost interest
		if declared != nil && m.StillWatches(latest) && (m.isLatestWait(declared) || m.waitsInParallel(g.Client)) {
			return declared
		}
		return nil
	}
	listing := held.Last(requests, func(op *history.Op) bool { return op.Path == r.Path.Parent() })
	looks := func(op *history.Op) bool {
		return op != nil && (m.now.Sub(op.CallAt) <= held.RetryGap || m.StillWatches(op))
	}
	if !looks(latest) && !looks(listing) {
		return nil
	}
	if i := slices.IndexFunc(requests, func(op *history.Op) bool { return held.IsCreate(op) && r.Has(op.Path) }); i >= 0 {
		return held.WaitFrom(requests[i], r.Place)
	}
	return declared
}

// declaredWait returns a client's first AcquireBegan for a lock after a position, or nil. A failure names no lock, so it ends all waits.
func (m *moment) declaredWait(client int, lock string, after uint64) *held.Wait {
	for i := range m.Ops {
		if op := &m.Ops[i]; op.Client == client && (op.Kind == history.Phantom || op.Kind == history.Acquire && op.Status != history.OK) {
			after = max(after, op.Return)
		}
	}
	for i := range m.Facts {
		if f := &m.Facts[i]; f.Kind == history.AcquireBegan && f.Client == client && string(f.Path) == lock && f.Seq > after {
			return held.DeclaredWait(f)
		}
	}
	return nil
}

// isLatestWait reports whether a process has declared nothing about locks since a wait began.
func (m *moment) isLatestWait(w *held.Wait) bool {
	latest := held.Last(m.waiting, func(o *held.Wait) bool { return o.Client == w.Client })
	return latest != nil && latest.Seq == w.Seq
}

// waitsInParallel reports whether a process has ever got another lock than the one that it had asked for last.
func (m *moment) waitsInParallel(client int) bool {
	var asked []*held.Wait
	for i := range m.Facts {
		if f := &m.Facts[i]; f.Kind == history.AcquireBegan && f.Client == client {
			asked = append(asked, held.DeclaredWait(f))
		}
	}
	return slices.ContainsFunc(m.Holds(), func(g *held.Hold) bool {
		latest := held.Last(asked, func(f *held.Wait) bool { return f.Seq < g.From })
		return g.Client == client && !g.Election && latest != nil && string(latest.Path) != g.Name
	})
}

// standsBy reports whether a holder waits for other locks as the owner of a shard does, which is no deadlock: it waits for
// several at once, and its own is not taken in turns.
func (m *moment) standsBy(g *held.Hold) bool {
	latest := held.Last(m.waiting, func(w *held.Wait) bool { return w.Client == g.Client })
	another := func(w *held.Wait) bool { return w.Client == g.Client && w.Path != latest.Path }
	return m.HoldRules && slices.ContainsFunc(m.waiting, another) && m.ZooKeeper && !m.IsTakenInTurns(g.Name)
}
