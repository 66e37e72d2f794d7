package reports

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// A timeline without certain steps suggests something false: that a client's requests are all of one session, that a node which it
// finds is its own, or that nobody has taken a deposed holder's place. Every length of timeline has these steps.

// maxProtagonists is the most processes whose sessions a story follows. Evidence about more is about none in particular.
const maxProtagonists = 2

// turningPoints returns those steps. Told are the events that the other sources have offered.
func (n *narrator) turningPoints(told []event) (events []event) {
	if !n.seeksCause() || n.passed {
		return nil
	}
	holds := slices.DeleteFunc(slices.Clone(n.index.Holds()), func(h *held.Hold) bool { return !n.evidence[h.Evidence] })
	outlastsEvidence := func(h *held.Hold) bool { return n.index.Basis(h) != nil && n.index.Basis(h).Deleted == n.to }
	for _, p := range n.protagonists() {
		if h := held.Last(holds, outlastsEvidence); h != nil && h.Client == p {
			events = slices.Concat(events, n.changeOfSession(p, h.Until, told), n.lookAfterLoss(h))
		} else {
			events = append(events, n.changeOfSession(p, n.to, told)...)
		}
	}
	for _, h := range tail(holds, maxProtagonists) {
		events = slices.Concat(events, n.removalByRival(h), n.takeover(h), n.endOfOverlap(h))
	}
	return withRank(course, events)
}

func (n *narrator) protagonists() []int {
	if p := n.cause.Culprit().Process; p != 0 && n.blames() {
		return []int{p}
	}
	if len(n.clients) > maxProtagonists {
		return nil
	}
	return sorting.Keys(n.clients)
}

// changeOfSession returns the last handshake before a position by which a process replaced a session that the story is about, and
// the request by which it then found a node of that session.
func (n *narrator) changeOfSession(process int, until uint64, told []event) []event {
	for _, old := range slices.Backward(n.index.Sessions(process)) {
		hello := n.replacementOf(old)
		if hello == nil || hello.Return > until {
			continue
		}
		begins := n.logLine(hello)
		begins.Remark = "a new session"
		if read := n.cause.Finds[old]; read != nil && read.Return <= until {
			finds := n.logLine(read)
			finds.Remark = "the node is its old session's"
			return []event{begins, finds}
		}
		tellsExpiry := func(e event) bool {
			return e.rank <= direct && n.tellsSame(e, cause.Step{Event: cause.Event{Fact: old.Expired}})
		}
		if slices.ContainsFunc(told, tellsExpiry) {
			return []event{begins}
		}
	}
	return nil
}

// replacementOf returns the handshake of the session that took the place of one that expired, in the same incarnation, or nil.
// A process may also have several sessions at once.
func (n *narrator) replacementOf(old *held.Session) *history.Op {
	if old.Expired == nil || len(old.Handshakes) == 0 {
		return nil
	}
	heard, _ := old.LastHeard()
	last := old.Handshakes[len(old.Handshakes)-1]
	next := held.First(n.index.Sessions(old.Client), func(s *held.Session) bool {
		return s.Opened() > last.Call && s.Handshakes[0].ReturnAt > heard
	})
	if next == nil || n.index.Died.Between(old.Client, last.Call, next.Opened()) {
		return nil
	}
	return next.Handshakes[0]
}

// lookAfterLoss returns the request by which a holder could have learned that its node was gone: the last of its first few on that path.
func (n *narrator) lookAfterLoss(h *held.Hold) []event {
	lost := n.index.Basis(h)
	looks := slices.DeleteFunc(n.requestsBetween(lost.Deleted, h.Until), func(op *history.Op) bool {
		return op.Client != h.Client || op.Path != lost.Path || !held.IsAnswered(op)
	})
	if len(looks) == 0 {
		return nil
	}
	e := n.logLine(held.Last(looks, func(op *history.Op) bool { return op.ReturnAt.Sub(looks[0].ReturnAt) <= held.Prompt }))
	e.blameless = true
	return []event{e}
}

// removalByRival returns the request by which another process deleted the node of a holder.
func (n *narrator) removalByRival(h *held.Hold) []event {
	lost := n.index.Basis(h)
	if lost == nil || lost.Removal != held.ByRequest || lost.Deleted > min(h.Until, n.to) {
		return nil
	}
	removal := held.Last(n.requestsBetween(h.From, n.to), func(op *history.Op) bool {
		return held.IsDelete(op) && op.Status == history.OK && op.Path == lost.Path && op.Client != h.Client && op.Call < lost.Deleted
	})
	if removal == nil {
		return nil
	}
	e := n.logLine(removal)
	e.Remark = "the node is " + n.log.HostName(h.Client) + "'s"
	return []event{e}
}

// takeover returns the declaration of the rival that replaced a holder. If none has declared that, it returns the request by which
// another process created the holder's node anew.
func (n *narrator) takeover(h *held.Hold) []event {
	var e event
	rival, lost := n.index.Replacement(h), n.index.Basis(h)
	switch {
	case rival != nil && rival.Election:
		e = n.factEvent(n.factAt(rival.Evidence), course)
	case rival != nil:
		e = n.logLine(rival.Acquire)
	case lost == nil || lost.Deleted > h.Until:
		return nil
	default:
		create := held.First(n.requestsBetween(lost.Deleted, h.Until), func(op *history.Op) bool {
			return held.IsCreate(op) && op.Status == history.OK && op.Path == lost.Path && op.Client != h.Client
		})
		if create == nil {
			return nil
		}
		e = n.logLine(create)
	}
	e.blameless = true
	return []event{e}
}

// endOfOverlap returns the release of the rival that replaced the holder of a lock, if the rival is the first to let go.
func (n *narrator) endOfOverlap(h *held.Hold) []event {
	rival := n.index.Replacement(h)
	if rival == nil || rival.Release == nil || rival.Until >= h.Until {
		return nil
	}
	e := n.logLine(rival.Release)
	e.blameless, e.Remark = true, "both have held it for "+rival.EndAt.Sub(rival.At).Round(time.Microsecond).String()
	return []event{e}
}

// requestsBetween returns the requests of all processes that were answered between two positions.
func (n *narrator) requestsBetween(from, to uint64) (all []*history.Op) {
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Kind == history.Wire && from < op.Return && op.Return < to {
			all = append(all, op)
		}
	}
	return all
}
