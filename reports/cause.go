package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// causeMark is the remark of the step that a checker has named as the cause.
const causeMark = "the cause"

// withCause marks the step at a position as the cause, and adds it if the events lack it.
func (n *narrator) withCause(events []event, cause uint64) []event {
	i := slices.IndexFunc(events, func(e event) bool {
		return e.op != nil && e.op.Call == cause || e.op == nil && !e.between && e.pos == cause
	})
	if i < 0 {
		e, found := n.eventAt(cause)
		if !found {
			return events
		}
		i, events = len(events), append(events, e)
	}
	events[i].weight, events[i].Remark = evidence, causeMark
	return events
}

func (n *narrator) eventAt(position uint64) (event, bool) {
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Call == position {
			return n.logLine(op), true
		}
	}
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Seq == position {
			return event{pos: f.Seq, Step: n.words.factStep(f)}, true
		}
	}
	return event{}, false
}

// failedCalls returns the last request that failed, or got no reply, of each real process that the finding is about. The
// requests of a busy client would otherwise crowd out that of one which has been stuck since.
func (n *narrator) failedCalls() (events []event) {
	for i := len(n.log.Ops) - 1; i >= 0 && n.processes; i-- {
		op := &n.log.Ops[i]
		isRequest := op.Kind == history.Wire && op.Name != history.Handshake || op.Kind == history.Operation
		if !isRequest || op.Status != history.Fail && op.Status != history.Unknown || op.Client <= 0 || !n.clients[op.Client] || op.Return > n.to {
			continue
		}
		if !slices.ContainsFunc(events, func(e event) bool { return e.op.Client == op.Client }) {
			e := n.logLine(op)
			e.weight = sessionEnd
			events = append(events, e)
		}
	}
	return events
}
