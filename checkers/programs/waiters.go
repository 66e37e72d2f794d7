package programs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

const (
	// handover is how long a lock or an election may be vacant between two holders before that is worth watching.
	handover = 2 * time.Second
	// A program that retries counts as a waiter if its last try is at most retryGap old, and there were minTries.
	retryGap = 10 * time.Second
	minTries = 3
)

// The parts of the signature of a lock that has waiters and no holder.
const (
	noGrant    = "no waiter gets the lock"
	behindNode = "behind a node whose owner does not hold it"
)

// openAcquires returns the AcquireBegan facts that no outcome follows, oldest first.
func (x *run) openAcquires() (all []*history.Fact) {
	ended := map[int]uint64{}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Acquire || op.Kind == history.Phantom || op.Kind == history.Release {
			ended[op.Client] = max(ended[op.Client], op.Call, op.Return)
		}
	}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.AcquireBegan && f.Seq > ended[f.Client] && x.isRunning(f.Client, f.Seq) {
			all = append(all, f)
		}
	}
	return all
}

// holders returns the grants that have not ended, of every lock and election: a waiter may be waiting for a lock that another
// program calls by another name. A holder that waits for a lock itself is left out, because that may be a deadlock,
// unless it only stands by.
func (m *moment) holders() []*grant {
	waiting := slices.Concat(m.waiting, m.undeclared)
	return slices.DeleteFunc(slices.Clone(m.grants), func(g *grant) bool {
		waits := func(w *history.Fact) bool { return w.Client == g.client }
		return g.until != checkers.Endless || slices.ContainsFunc(waiting, waits) && !m.standsBy(g)
	})
}

// lastTurnAt returns when a lock was last acquired or released.
func (m *moment) lastTurnAt() (at clock.Instant) {
	for i := range m.Ops {
		if op := &m.Ops[i]; op.Kind == history.Release || op.Kind == history.Acquire && op.Status == history.OK {
			at = max(at, checkers.When(op))
		}
	}
	for _, g := range m.grants {
		if g.election && g.until != checkers.Endless {
			at = max(at, m.timeOf(g.until))
		}
	}
	return at
}

// isHandover reports whether a vacancy began so recently, and after the faults, that it is the normal gap between two holders.
func (m *moment) isHandover(since clock.Instant) bool {
	return since > m.healed.At && m.now.Sub(since) <= handover
}

// idleLock returns the stall of a lock that has waiters, while no lock is in use.
func (m *moment) idleLock() []stall {
	free := m.lastTurnAt()
	if len(m.holders()) > 0 || m.isHandover(free) {
		return nil
	}
	s, name := stall{rule: LockGranted, shape: noGrant, evidence: m.lastTurn()}, ""
	waiting := m.waiting
	if len(waiting) == 0 && m.now.Sub(free) > busyGap {
		waiting = m.undeclared
	}
	switch tries := m.triesSince(free); {
	case len(waiting) > 0:
		w := waiting[0]
		name, s.since, s.evidence = string(w.Path), max(free, w.At), append(s.evidence, w.Seq)
		s.text = fmt.Sprintf("%s has waited for %s since %s", who(m, w.Client), name, w.At)
	case len(tries) == 0 || m.now.Sub(tries[len(tries)-1].at) > retryGap:
		return nil
	case len(tries) < minTries:
		return []stall{{since: clock.Never}}
	default:
		first, latest := tries[0], tries[len(tries)-1]
		name, s.since, s.evidence = latest.lock, first.at, append(s.evidence, first.position, latest.position)
		s.text = fmt.Sprintf("all %d attempts to get the lock from %s to %s have failed", len(tries), first.at, latest.at)
	}
	blocks := func(g *grant) bool { return g.name == name && g.until == checkers.Endless && m.waitsForAnother(g) }
	if m.holdRules && slices.ContainsFunc(m.grants, blocks) {
		s.shape += outcome.Finer + "the holders wait for each other"
		s.text += ", and every program that holds a lock waits for another"
		return []stall{s}
	}
	if slices.ContainsFunc(m.grants, func(g *grant) bool { return g.until == checkers.Endless }) {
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

func (m *moment) waitsForAnother(g *grant) bool {
	return slices.ContainsFunc(slices.Concat(m.waiting, m.undeclared), func(w *history.Fact) bool {
		return w.Client == g.client && string(w.Path) != g.name
	})
}

// head returns the oldest existing node of a lock, or nil.
func (m *moment) head(lock string) *ephemeral {
	if i := slices.IndexFunc(m.nodes, func(n *ephemeral) bool { return n.exists() && m.ofLock(lock, n) }); i >= 0 {
		return m.nodes[i]
	}
	return nil
}

// blame adds the node that blocks a queue to its stall.
func (m *moment) blame(s *stall, head *ephemeral) {
	s.text += fmt.Sprintf("; the first node is %s, which %s created at %s and has not deleted", head.path, who(m, head.client), m.timeOf(head.created))
	s.evidence, s.cause = append(s.evidence, head.created), m.leftBy(head)
	if m.createdTwice(&history.Fact{Path: head.path, Session: head.session}) {
		s.defect = &doubleCreate
	}
}

// leftBy returns the failed request because of which the owner of a node neither uses nor deletes it, or 0.
func (m *moment) leftBy(head *ephemeral) uint64 {
	requests := m.requests(m.guest(head.client), checkers.Endless)
	op := last(requests, func(op *history.Op) bool {
		lostCreate := isCreate(op) && op.Status == history.Unknown && op.Call < head.created && head.created < nextCreate(requests, op) &&
			strings.HasPrefix(string(head.path), string(op.Path))
		return lostCreate || op.Name == wire.OpDelete.String() && op.Path == head.path && op.Call > head.created
	})
	if op != nil {
		return op.Call
	}
	return missedDeletion(last(requests, func(op *history.Op) bool { return op.Path != "" && !within(op.Path, builtIn) }))
}

// nextCreate returns the position of the create that follows a request, or checkers.Endless.
func nextCreate(requests []*history.Op, after *history.Op) uint64 {
	if i := slices.IndexFunc(requests, func(op *history.Op) bool { return isCreate(op) && op.Call > after.Call }); i >= 0 {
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
		if op := &m.Ops[i]; op.Kind == history.Acquire && op.Return != 0 && op.ReturnAt > since && m.isRunning(op.Client, op.Call) {
			all = append(all, try{op.Client, op.Call, op.ReturnAt, op.Name})
		}
	}
	if head := m.head(""); len(all) == 0 && head != nil {
		for _, n := range m.nodes {
			if at := m.timeOf(n.created); n.born > head.born && n.dir() == head.dir() && at > since && m.isRunning(n.client, n.opened) {
				all = append(all, try{client: n.client, position: n.created, at: at})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b try) int { return cmp.Compare(a.at, b.at) })
	return all
}

// isOvertaken reports whether several attempts have got a lock that began after a waiter's last request about a node.
func (m *moment) isOvertaken(w *history.Fact) bool {
	latest := last(m.requestsBetween(w.Client, 0, checkers.Endless), func(op *history.Op) bool { return op.Path != "" })
	turns := 0
	for _, g := range m.grants {
		if g.name == string(w.Path) && g.start > latest.Call {
			turns++
		}
	}
	return latest.Watches && turns >= minTries
}

// forgottenWaiters returns the ZooKeeper clients that began to wait during the faults, and do nothing while later requests get the
// lock. No lock allows that: a fair one is not overtaken, and the waiters of an unfair one try again.
func (m *moment) forgottenWaiters() (all []stall) {
	longHolds := slices.DeleteFunc(m.holders(), func(g *grant) bool { return m.now.Sub(g.at) <= recently })
	// Undeclared waiters are watched only once they have been overtaken, so that a fair lock prolongs no run.
	overtaken := slices.DeleteFunc(slices.Clone(m.undeclared), func(w *history.Fact) bool { return !m.isOvertaken(w) })
	for _, w := range slices.Concat(m.waiting, overtaken) {
		if slices.ContainsFunc(longHolds, func(g *grant) bool { return m.mayBlock(g, w.Path, false) }) {
			continue
		}
		latest := last(m.requests(m.guest(w.Client), checkers.Endless), func(*history.Op) bool { return true })
		if w.At > m.healed.At || latest == nil {
			continue
		}
		later := slices.DeleteFunc(slices.Clone(m.grants), func(g *grant) bool {
			return g.election || g.name != string(w.Path) || g.start < max(w.Seq, m.healed.Seq)
		})
		switch {
		case len(later) > 0 && !isHandshake(latest) && latest.CallAt.Sub(later[0].at) > recently: // it keeps trying
		case len(later) < minTries || later[len(later)-minTries].start < latest.Call:
			all = append(all, stall{since: clock.Never})
		default:
			g := later[len(later)-1]
			all = append(all, stall{
				rule: LockGranted, shape: "a waiter is never woken", evidence: []uint64{w.Seq, latest.Call, g.evidence}, since: max(w.At, latest.CallAt),
				cause: missedDeletion(latest),
				text: fmt.Sprintf("%s has waited for %s since %s, and has sent nothing since its %s at %s, although others keep getting the lock, last %s at %s",
					who(m, w.Client), w.Path, w.At, latest.Name, latest.CallAt, who(m, g.client), g.at),
			})
		}
	}
	return all
}
