package defects

import (
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// This file recognizes locks and leadership that a library has granted wrongly.

// deposed returns the hold of a symptom whose node ended first, or nil. In an overlap, no hold may have ended before that.
func (s *symptom) deposed() (first *held.Hold) {
	for _, h := range s.holds {
		if h.Node() != nil && (first == nil || h.Node().Ended < first.Node().Ended) {
			first = h
		}
	}
	endsSooner := func(h *held.Hold) bool { return h.Until < first.Node().Deleted }
	if first == nil || len(s.holds) > 1 && slices.ContainsFunc(s.holds, endsSooner) {
		return nil
	}
	return first
}

// staleGrant recognizes a call that went on in a new session, and ended without giving up the node of the old one.
func staleGrant(names *regexp.Regexp) func(*symptom) *history.Op {
	return func(s *symptom) *history.Op {
		h := s.deposed()
		if h == nil || !matches(names, h.Node().Path) || matches(curatorLatch, h.Node().Path) {
			return nil
		}
		n := h.Node()
		requests := s.Requests(h.Client, n.Created, h.From)
		givesUp := func(op *history.Op) bool { return held.IsDelete(op) && op.Path == n.Path }
		heldBefore := func(o *held.Hold) bool { return o.Node() == n && o.From < h.From }
		if slices.ContainsFunc(requests, givesUp) || slices.ContainsFunc(s.Holds(), heldBefore) {
			return nil
		}
		last := held.Last(requests, func(op *history.Op) bool { return op.Return < h.From && endsAcquire(op, n) })
		if last == nil || last.Session == n.Session || !held.IsAnswered(last) {
			return nil
		}
		return last
	}
}

// endsAcquire reports whether a request can be the last of a successful call. A semaphore ends by releasing its inner lock.
func endsAcquire(op *history.Op, n *held.Node) bool {
	if dir := directoryOf(op); held.IsDelete(op) {
		return dir == n.Dir()+"-__lock__" || n.Dir() != "/" && dir == n.Dir().Parent()+"/locks"
	}
	return held.IsListing(op) && op.Path == n.Dir() || held.IsRead(op) && op.Path == n.Path
}
