package programs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

const (
	// A program that retries counts as a waiter if its last try is at most held.RetryGap old, and there were minTries.
	minTries = 3
)

// The parts of the signature of a lock that has waiters and no holder.
const (
	noGrant    = "no waiter gets the lock"
	behindNode = "behind a node whose owner does not hold it"
)

// holders returns the grants that have not ended, of every lock and election: a waiter may be waiting for a lock that another
// program calls by another name. A holder that waits for a lock itself is left out, because that may be a deadlock,
// unless it only stands by.
func (m *moment) holders() []*held.Hold {
	waiting := slices.Concat(m.waiting, m.undeclared)
	return slices.DeleteFunc(slices.Clone(m.Holds()), func(g *held.Hold) bool {
		waits := func(w *held.Wait) bool { return w.Client == g.Client }
		return g.Until != checkers.Endless || m.ignores(g.Client) || slices.ContainsFunc(waiting, waits) && !m.standsBy(g)
	})
}

// lastTurnAt returns when a lock was last acquired or released.
func (m *moment) lastTurnAt() (at clock.Instant) {
	for i := range m.Ops {
		op := &m.Ops[i]
		isTurn := op.Kind == history.Release || op.Kind == history.Acquire && op.Status == history.OK
		if isTurn && !m.ignores(op.Client) {
			at = max(at, checkers.When(op))
		}
	}
	for _, g := range m.Holds() {
		if g.Election && g.Until != checkers.Endless && !m.ignores(g.Client) {
			at = max(at, m.TimeOf(g.Until))
		}
	}
	return at
}

// isHandover reports whether a vacancy began so recently, and after the faults, that it is the normal gap between two holders.
func (m *moment) isHandover(since clock.Instant) bool {
	return since > m.Healed.At && m.now.Sub(since) <= held.Handover
}

// idleLock returns the stall of a lock that has waiters, while no lock is in use.
func (m *moment) idleLock() []stall {
	free := m.lastTurnAt()
	if len(m.holders()) > 0 || m.isHandover(free) {
		return nil
	}
	s, name := stall{rule: LockGranted, shape: noGrant, evidence: m.lastTurn()}, ""
	waiting := m.waiting
	if len(waiting) == 0 && m.now.Sub(free) > held.BusyGap {
		waiting = m.undeclared
	}
	switch tries := m.triesSince(free); {
	case len(waiting) > 0:
		w := waiting[0]
		s.Client, s.Name = w.Client, string(w.Path)
		name, s.since, s.evidence = string(w.Path), max(m.lastTurnFor(w.Path, free), w.At), append(s.evidence, w.Seq)
		s.text = fmt.Sprintf("%s has waited for %s since %s", who(m, w.Client), name, w.At)
	case len(tries) == 0 || m.now.Sub(tries[len(tries)-1].at) > held.RetryGap:
		return nil
	case len(tries) < minTries:
		return []stall{{Case: excuses.Case{Name: m.nameOf(tries[0])}, since: clock.Never}}
	default:
		first, latest := tries[0], tries[len(tries)-1]
		name, s.since, s.evidence = latest.lock, first.at, append(s.evidence, first.position, latest.position)
		s.Name = m.nameOf(latest)
		s.text = fmt.Sprintf("all %d attempts to get the lock from %s to %s have failed", len(tries), first.at, latest.at)
	}
	blocks := func(g *held.Hold) bool { return g.Name == name && g.Until == checkers.Endless && m.waitsForAnother(g) }
	if m.HoldRules && slices.ContainsFunc(m.Holds(), blocks) {
		s.shape += outcome.Finer + "the holders wait for each other"
		s.text += ", and every program that holds a lock waits for another"
		return []stall{s}
	}
	if slices.ContainsFunc(m.Holds(), func(g *held.Hold) bool { return g.Until == checkers.Endless }) {
		s.text += ", although no other program holds it"
	} else {
		s.text += ", although no program holds a lock"
	}
	if head := m.head(name); head != nil {
		s.shape += outcome.Finer + behindNode
		m.blame(&s, head)
	}
	return []stall{s}
}

// lastTurnFor returns when a lock that may block the named one was last in use. Latest is that instant for all locks.
func (m *moment) lastTurnFor(lock wire.Path, latest clock.Instant) clock.Instant {
	r := held.First(m.Several(), func(r *held.Resource) bool { return r.Name == string(lock) && !r.Election })
	if r == nil || m.BroadWaits {
		return latest
	}
	return min(latest, m.freeSince(r))
}

// nameOf returns the lock of an attempt. That of an undeclared one is named after the parent of its nodes.
func (m *moment) nameOf(t try) string {
	if head := m.head(""); t.lock == "" && head != nil {
		return string(head.Dir())
	}
	return t.lock
}

func (m *moment) waitsForAnother(g *held.Hold) bool {
	return slices.ContainsFunc(slices.Concat(m.waiting, m.undeclared), func(w *held.Wait) bool {
		return w.Client == g.Client && string(w.Path) != g.Name
	})
}

// head returns the oldest existing node of a lock, or nil.
func (m *moment) head(lock string) *held.Node {
	if i := slices.IndexFunc(m.Nodes(), func(n *held.Node) bool { return n.Exists() && !m.ignores(n.Client) && m.OfLock(lock, n) }); i >= 0 {
		return m.Nodes()[i]
	}
	return nil
}

// blame adds the node that blocks a queue to its stall.
func (m *moment) blame(s *stall, head *held.Node) {
	s.text += fmt.Sprintf("; the first node is %s, which %s created at %s and has not deleted", head.Path, who(m, head.Client), m.TimeOf(head.Created))
	s.evidence, s.cause = append(s.evidence, head.Created), m.leftBy(head)
	s.Client, s.Nodes = head.Client, []wire.Path{head.Path}
}

// leftBy returns the failed request because of which the owner of a node neither uses nor deletes it, or 0.
func (m *moment) leftBy(head *held.Node) uint64 {
	requests := m.SentBy(m.Process(head.Client), checkers.Endless)
	op := held.Last(requests, func(op *history.Op) bool {
		lostCreate := held.IsCreate(op) && op.Status == history.Unknown && op.Call < head.Created && head.Created < nextCreate(requests, op) &&
			strings.HasPrefix(string(head.Path), string(op.Path))
		return lostCreate || op.Name == wire.OpDelete.String() && op.Path == head.Path && op.Call > head.Created
	})
	if op != nil {
		return op.Call
	}
	return missedDeletion(held.Last(requests, func(op *history.Op) bool { return isInLine(op.Path, head) }))
}

// isInLine reports whether a path is a node's directory or one of its siblings. The root has all kinds of nodes, so there the names
// must be alike too.
func isInLine(p wire.Path, n *held.Node) bool {
	const digits = "0123456789"
	if n.Dir() == "/" {
		return p == "/" || strings.TrimRight(string(p), digits) == strings.TrimRight(string(n.Path), digits)
	}
	return held.Within(p, n.Dir())
}

// missedIn is missedDeletion for a request about the nodes of a lock, as far as those are known.
func (m *moment) missedIn(lock wire.Path, op *history.Op) uint64 {
	if site := m.SiteOf(string(lock)); site.Known && !site.Has(op.Path) {
		return 0
	}
	return missedDeletion(op)
}

// nextCreate returns the position of the create that follows a request, or checkers.Endless.
func nextCreate(requests []*history.Op, after *history.Op) uint64 {
	if i := slices.IndexFunc(requests, func(op *history.Op) bool { return held.IsCreate(op) && op.Call > after.Call }); i >= 0 {
		return requests[i].Call
	}
	return checkers.Endless
}

// missedDeletion returns the position of a client's last request if that watches a node which was already gone, or else 0.
func missedDeletion(op *history.Op) uint64 {
	if op != nil && op.Watches && op.Code == wire.NoNode {
		return op.Call
	}
	return 0
}

// try is an attempt to get a lock that did not end in a grant.
type try struct {
	client   int
	position uint64
	at       clock.Instant
	lock     string // "" if it was not declared
}

// triesSince returns the attempts of running programs after an instant, in order. A program need not declare its failures:
// each node that it adds behind the first one of a lock is an attempt too.
func (m *moment) triesSince(since clock.Instant) (all []try) {
	for i := range m.Ops {
		if op := &m.Ops[i]; op.Kind == history.Acquire && op.Return != 0 && op.ReturnAt > since && m.IsRunning(op.Client, op.Call) {
			all = append(all, try{op.Client, op.Call, op.ReturnAt, op.Name})
		}
	}
	if head := m.head(""); len(all) == 0 && head != nil {
		for _, n := range m.Nodes() {
			if at := m.TimeOf(n.Created); n.Born > head.Born && n.Dir() == head.Dir() && at > since && m.IsRunning(n.Client, n.Opened) {
				all = append(all, try{client: n.Client, position: n.Created, at: at})
			}
		}
	}
	all = slices.DeleteFunc(all, func(t try) bool { return m.ignores(t.client) })
	sorting.Stable(all, func(a, b try) int { return cmp.Compare(a.at, b.at) })
	return all
}

// isOvertaken reports whether several attempts have got a lock that began after a waiter's last request about a node.
func (m *moment) isOvertaken(w *held.Wait) bool {
	latest := held.Last(m.Requests(w.Client, 0, checkers.Endless), func(op *history.Op) bool { return op.Path != "" })
	turns := 0
	for _, g := range m.Holds() {
		if g.Name == string(w.Path) && g.Start > latest.Call {
			turns++
		}
	}
	return latest.Watches && turns >= minTries
}

// forgottenWaiters returns the ZooKeeper clients that began to wait during the faults, and do nothing while later requests get the
// lock. No lock allows that: a fair one is not overtaken, and the waiters of an unfair one try again.
func (m *moment) forgottenWaiters() (all []stall) {
	longHolds := slices.DeleteFunc(m.holders(), func(g *held.Hold) bool { return m.now.Sub(g.At) <= held.Recently })
	// Undeclared waiters are watched only once they have been overtaken, so that a fair lock prolongs no run.
	overtaken := slices.DeleteFunc(slices.Clone(m.undeclared), func(w *held.Wait) bool { return !m.isOvertaken(w) })
	for _, w := range slices.Concat(m.waiting, overtaken) {
		if slices.ContainsFunc(longHolds, func(g *held.Hold) bool { return m.MayBlock(g, w.Path, false) }) {
			continue
		}
		latest := held.Last(m.SentBy(m.Process(w.Client), checkers.Endless), func(*history.Op) bool { return true })
		if w.At > m.Healed.At || latest == nil {
			continue
		}
		later := slices.DeleteFunc(slices.Clone(m.Holds()), func(g *held.Hold) bool {
			return g.Election || g.Name != string(w.Path) || g.Start < max(w.Seq, m.Healed.Seq)
		})
		switch {
		case len(later) > 0 && !held.IsHandshake(latest) && latest.CallAt.Sub(later[0].At) > held.Recently: // it keeps trying
		case len(later) < minTries || later[len(later)-minTries].Start < latest.Call:
			all = append(all, stall{Case: excuses.Case{Client: w.Client, Name: string(w.Path)}, since: clock.Never})
		default:
			g := later[len(later)-1]
			all = append(all, stall{
				rule: LockGranted, shape: "a waiter is never woken", evidence: []uint64{w.Seq, latest.Call, g.Evidence}, since: max(w.At, latest.CallAt),
				Case: excuses.Case{Client: w.Client, Name: string(w.Path)}, cause: m.missedIn(w.Path, latest),
				text: fmt.Sprintf("%s has waited for %s since %s, and has sent nothing since its %s at %s, although others keep getting the lock, last %s at %s",
					who(m, w.Client), w.Path, w.At, latest.Name, latest.CallAt, who(m, g.Client), g.At),
			})
		}
	}
	return all
}
