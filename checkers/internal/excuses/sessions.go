package excuses

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// This file decides which of a process's sessions can have ended its hold.

// lostSessions returns the closings that may have deposed the holder of a case, in order.
func lostSessions(x *held.Index, c *Case) []*history.Fact {
	return slices.DeleteFunc(x.Closings(c.Client, c.From, c.By), func(end *history.Fact) bool {
		return !x.MayRestOn(c.Hold, end.Session) || givenUpBefore(x, c.Hold, x.Session(end.Session)) != nil
	})
}

// givenUpBefore returns the handshake by which a process knew that a session was over when it declared a hold, or nil.
// The declaration may have been on its way by then: as a callback that the next one corrects, or in a process that was stopped.
func givenUpBefore(x *held.Index, h *held.Hold, s *held.Session) *history.Op {
	known := x.GivenUp(s, h.From)
	if known == nil {
		return nil
	}
	if n := h.Node(); n != nil && n.Session != s.ID && n.Created > known.Return {
		return known
	}
	if isBrief(h) {
		return nil
	}
	heard, _ := s.LastHeard()
	movedOn := slices.ContainsFunc(x.Requests(h.Client, known.Call, h.From), func(op *history.Op) bool {
		return isCall(op) && held.IsAnswered(op) && op.Return < h.From
	})
	if !movedOn && stoppedBetween(x, h, heard, h.At) {
		return nil
	}
	return known
}

// staleSession returns the end of a session that does not excuse a hold, because its process had given it up before it declared
// the hold, and the handshake that shows that. Both are nil if there is none.
func staleSession(x *held.Index, kind Kind, h, rival *held.Hold) (end *history.Fact, known *history.Op) {
	for _, end := range x.Closings(h.Client, atRiskFrom(x, kind, h), rival.From) {
		if known := givenUpBefore(x, h, x.Session(end.Session)); known != nil {
			return end, known
		}
	}
	return nil, nil
}

// isBystander reports whether a session had no ephemeral node, while its process had one in another session that lasted from
// before its end until a position.
func isBystander(x *held.Index, s *held.Session, end *history.Fact, until uint64) bool {
	if slices.ContainsFunc(x.Nodes(), func(n *held.Node) bool { return n.Session == s.ID }) {
		return false
	}
	return slices.ContainsFunc(x.Nodes(), func(n *held.Node) bool {
		return n.Client == s.Client && n.Created < end.Seq && n.Deleted > until
	})
}
