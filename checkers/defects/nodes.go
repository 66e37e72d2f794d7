package defects

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file recognizes nodes that a library has created, and that no program can release.

// blockerIn returns the node at the head of a stalled line, or nil.
func (s *symptom) blockerIn(e evidence) *held.Node {
	head := held.First(s.Nodes(), func(n *held.Node) bool { return existsAt(n, s.by) && e.citesNode(n) })
	if wait := e.fact(history.AcquireBegan); head == nil && wait != nil {
		head = s.headBefore(wait.Client)
	}
	return s.unlessLeaked(head)
}

// headBefore returns the oldest node of the line in which a process waits. It is nil unless there is exactly one such line.
func (s *symptom) headBefore(client int) (head *held.Node) {
	for _, w := range s.Watches() {
		if w.Set.Client != client || w.Set.Call > s.by || w.Fired != nil && w.Fired.Seq < s.by {
			continue
		}
		awaited := held.First(s.Nodes(), func(n *held.Node) bool { return n.Path == w.Set.Path && existsAt(n, s.by) })
		if awaited == nil {
			continue
		}
		if head != nil && head.Dir() != awaited.Dir() {
			return nil
		}
		head = held.First(s.Nodes(), func(n *held.Node) bool { return n.Dir() == awaited.Dir() && existsAt(n, s.by) })
	}
	return head
}

// unlessLeaked returns nil if a program has kept another node after its turn. That may be in the way too, or take another
// permit of a semaphore.
func (s *symptom) unlessLeaked(head *held.Node) *held.Node {
	if head == nil {
		return nil
	}
	for _, h := range s.Holds() {
		n := h.Node()
		if n == nil || n == head || !existsAt(n, s.by) {
			continue
		}
		if sharesID(kazooLockNode, n.Path, head.Path) || sharesID(curatorNode, n.Path, head.Path) { // one create can make three nodes
			continue
		}
		latest := held.Last(s.Holds(), func(o *held.Hold) bool { return o.Node() == n && o.From < s.by })
		if latest != nil && latest.Until < s.by {
			return nil
		}
	}
	return head
}

// orphanIn returns the node that a failed attempt has left. The rule also cites that of the next attempt, if that is not announced
// and never returns. The node in its way is then the one to explain.
func (s *symptom) orphanIn(e evidence) *held.Node {
	failed := e.lastAttempt()
	n := held.First(s.Nodes(), func(n *held.Node) bool { return failed != nil && n.Client == failed.Client && e.citesNode(n) })
	if n == nil {
		return nil
	}
	if create := s.createOf(n); create == nil || create.Call < failed.Return {
		return n
	}
	return held.First(s.Nodes(), func(o *held.Node) bool { return o.Dir() == n.Dir() && existsAt(o, n.Deleted-1) })
}

// surplusIn returns the first of a process's registrations, if one protected create has made all of them.
func (s *symptom) surplusIn(e evidence) *held.Node {
	change := e.fact(history.NodeChanged)
	if change == nil {
		return nil
	}
	var first *held.Node
	for _, n := range slices.Backward(s.Nodes()) {
		if n.Session != change.Session || n.Dir() != change.Path.Parent() || !existsAt(n, s.by) {
			continue
		}
		first = n
		if !sharesID(curatorNode, n.Path, change.Path) {
			return nil
		}
	}
	return first
}

func sharesID(names *regexp.Regexp, a, b wire.Path) bool {
	id := names.FindString(string(a))
	return id != "" && strings.HasPrefix(string(b), id)
}

// isUnused reports whether the owner of a node has neither had its turn on it nor tried to delete it. A turn was on another node
// only if that has been deleted since.
func (s *symptom) isUnused(n *held.Node) bool {
	return s.deleteOf(n) == nil && !slices.ContainsFunc(s.Holds(), func(h *held.Hold) bool {
		if h.Client != n.Client || h.From > s.by || !existsAt(n, h.From) || h.Node() != nil && h.Node().Dir() != n.Dir() {
			return false
		}
		return !slices.ContainsFunc(s.Nodes(), func(o *held.Node) bool {
			return o != n && o.Client == n.Client && o.Dir() == n.Dir() && existsAt(o, h.From) && o.Deleted < s.by
		})
	})
}

// createdTwice recognizes one of two nodes with the same id, the older of which lost its reply.
func createdTwice(names *regexp.Regexp) func(*symptom) *history.Op {
	return func(s *symptom) *history.Op {
		n := s.node
		if n == nil || !matches(names, n.Path) || !s.isUnused(n) {
			return nil
		}
		for _, twin := range s.Nodes() {
			if twin == n || twin.Session != n.Session || !sharesID(names, n.Path, twin.Path) || twin.Ended < n.Born {
				continue
			}
			older := n
			if twin.Born < n.Born {
				older = twin
			}
			if create := s.createOf(older); create != nil && !held.IsAnswered(create) {
				return create
			}
		}
		return nil
	}
}

func goCreatedTwice(s *symptom) *history.Op {
	if s.node == nil || !s.usesLibrary(s.node.Client, currentZK) {
		return nil
	}
	return createdTwice(goNode)(s)
}

// attemptOf returns the create of an unused node and the later requests of its owner, up to its next create under another id there.
func (s *symptom) attemptOf(names *regexp.Regexp) []*history.Op {
	n := s.node
	if n == nil || !matches(names, n.Path) || !s.isUnused(n) {
		return nil
	}
	create := s.createOf(n)
	if create == nil {
		return nil
	}
	requests := s.Requests(n.Client, create.Call-1, s.by)
	next := slices.IndexFunc(requests, func(op *history.Op) bool {
		return held.IsCreate(op) && directoryOf(op) == n.Dir() && !sharesID(names, n.Path, op.Path)
	})
	if next >= 0 {
		return requests[:next]
	}
	return requests
}

func lists(op *history.Op, n *held.Node) bool {
	return held.IsListing(op) && op.Path == n.Dir() && op.Status == history.OK && int64(op.Zxid) >= n.Born
}

// abandonedNode recognizes a protected node whose name Curator never learned. It looks for that with getChildren, while its
// recipes and its users list with getChildren2.
func abandonedNode(s *symptom) *history.Op {
	attempt := s.attemptOf(curatorNode)
	finds := func(op *history.Op) bool { return lists(op, s.node) && op.Name == wire.OpGetChildren.String() }
	if len(attempt) == 0 || held.IsAnswered(attempt[0]) || slices.ContainsFunc(attempt, finds) {
		return nil
	}
	return attempt[0]
}

// leasesBlockEachOther recognizes a semaphore of Curator's whose leases all belong to waiters. Its inner mutex should admit only
// one, but one of them had lost that with its session.
func leasesBlockEachOther(s *symptom) (intruder *history.Op) {
	if s.node == nil || !matches(curatorLease, s.node.Path) {
		return nil
	}
	leases := slices.DeleteFunc(slices.Clone(s.Nodes()), func(n *held.Node) bool { return n.Dir() != s.node.Dir() || !existsAt(n, s.by) })
	for _, n := range leases {
		last := s.lastSent(n.Client, func(op *history.Op) bool { return directoryOf(op) == n.Dir() })
		if len(leases) < 2 || !s.isUnused(n) || last == nil || !last.Watches || !lists(last, leases[len(leases)-1]) {
			return nil
		}
		mutex := held.Last(s.Nodes(), func(m *held.Node) bool {
			return m.Client == n.Client && m.Dir() == n.Dir().Parent()+"/locks" && m.Born < n.Born
		})
		if mutex != nil && mutex.Session != n.Session && mutex.Removal == held.WithSession {
			intruder = last
		}
	}
	return intruder
}

// failedLock recognizes the node of a Lock of go-zookeeper/zk that lost its connection before it saw its turn.
func failedLock(s *symptom) *history.Op {
	attempt, n := s.attemptOf(goLockNode), s.node
	isBreak := func(op *history.Op) bool { return held.IsHandshake(op) || op.Status == history.Unknown }
	if !slices.ContainsFunc(attempt, isBreak) || !s.usesLibrary(n.Client, currentZK) {
		return nil
	}
	last := held.Last(attempt, func(op *history.Op) bool { return directoryOf(op) == n.Dir() })
	isAhead := func(o *held.Node) bool { return o.Dir() == n.Dir() && o.Born < n.Born && o.Ended > int64(last.Zxid) }
	if lists(last, n) && !slices.ContainsFunc(s.Nodes(), isAhead) {
		return nil
	}
	return last
}

// errDeadlock is the text of zk.ErrDeadlock.
const errDeadlock = "zk: trying to acquire a lock twice"

// unlockIsStuck recognizes a Lock that counts as held although its Unlock has found that the node is gone.
func unlockIsStuck(s *symptom) *history.Op {
	if s.attempt == nil || s.node != nil || !strings.HasSuffix(s.attempt.Error, errDeadlock) {
		return nil
	}
	last := s.lastSent(s.attempt.Client, func(op *history.Op) bool { return matches(goLockNode, op.Path) })
	if last == nil || !held.IsDelete(last) || last.Code != wire.NoNode {
		return nil
	}
	return last
}
