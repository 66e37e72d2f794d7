package defects

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// After a reconnect, Curator's LeaderLatch may replace its node while a check of the old one is under way. That check then makes it the
// leader. The replacement can reach the servers after the grant or before it.

func latchReset(s *symptom) *history.Op { return cmp.Or(deletesAfterGrant(s), leadsOnReplacedNode(s)) }

// deletesAfterGrant recognizes a leader that deleted its node as soon as the create of another was answered, after a reconnect.
func deletesAfterGrant(s *symptom) *history.Op {
	h := s.deposed()
	if h == nil || !matches(curatorLatch, h.Node().Path) {
		return nil
	}
	n := h.Node()
	deletion := s.deleteOf(n)
	if deletion == nil || !s.hasReconnected(n) {
		return nil
	}
	// A second latch that the program starts while it leads has its create after the grant.
	resets := slices.ContainsFunc(s.Requests(n.Client, 0, h.From), func(op *history.Op) bool {
		return replacesLatch(op, n) && op.Return < deletion.Call
	})
	if !resets {
		return nil
	}
	return deletion
}

// leadsOnReplacedNode recognizes a leader whose grant came from a read of a node that it was replacing, beside a rightful one.
func leadsOnReplacedNode(s *symptom) *history.Op {
	if len(s.holds) != 2 {
		return nil
	}
	for i, h := range s.holds {
		n := held.Last(s.Nodes(), func(n *held.Node) bool {
			return n.Client == h.Client && matches(curatorLatch, n.Path) && n.Created < h.From && s.isGrantedOn(h, n)
		})
		if n == nil || n.Removal != held.ByRequest || n.Deleted > s.by || !s.hasReconnected(n) {
			continue
		}
		head := held.First(s.Nodes(), func(o *held.Node) bool { return o.Dir() == n.Dir() && existsAt(o, s.by) })
		rivalIsRight := head != nil && head.Client == s.holds[1-i].Client
		resets := slices.ContainsFunc(s.Requests(n.Client, 0, h.From), func(op *history.Op) bool { return replacesLatch(op, n) })
		if deletion := s.deleteOf(n); rivalIsRight && resets && deletion != nil && !s.closesLatch(deletion) {
			return deletion
		}
	}
	return nil
}

// isGrantedOn reports whether a reply just before a hold showed that a node was first in its line.
func (s *symptom) isGrantedOn(h *held.Hold, n *held.Node) bool {
	return slices.ContainsFunc(s.Requests(h.Client, n.Created, h.From), func(op *history.Op) bool {
		reads := lists(op, n) || held.IsRead(op) && op.Path == n.Path && op.Status == history.OK
		if !reads || op.Return > h.From || h.At.Sub(op.ReturnAt) > held.Prompt || int64(op.Zxid) >= n.Ended {
			return false
		}
		isAhead := func(o *held.Node) bool { return o.Dir() == n.Dir() && o.Born < n.Born && o.Ended > int64(op.Zxid) }
		return !slices.ContainsFunc(s.Nodes(), isAhead)
	})
}

// replacesLatch reports whether a request creates another node in the line of one that existed when it returned.
func replacesLatch(op *history.Op, n *held.Node) bool {
	isOther := held.IsCreate(op) && matches(curatorLatch, op.Path) && !sharesID(curatorLatch, n.Path, op.Path)
	return isOther && directoryOf(op) == n.Dir() && op.Return > n.Created
}

func (s *symptom) hasReconnected(n *held.Node) bool {
	return len(s.Sessions(n.Client)) > 1 || len(s.Session(n.Session).Handshakes) > 1
}

// closesLatch reports whether call sites show that the program asked for a deletion, by closing its latch.
func (s *symptom) closesLatch(deletion *history.Op) bool {
	return slices.ContainsFunc(s.Annotations.LibraryOf(deletion.Call), func(l recorded.Line) bool {
		return strings.HasSuffix(l.Function, "LeaderLatch.close")
	})
}
