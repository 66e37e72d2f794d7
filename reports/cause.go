package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// causeMark is the remark of the step that a checker has named as the cause.
const causeMark = "the cause"

// namedCause returns the event at a position, if there is one.
func (n *narrator) namedCause(position uint64) (events []event) {
	if i := slices.IndexFunc(n.log.Ops, func(op history.Op) bool { return op.Call == position }); i >= 0 {
		events = []event{n.logLine(&n.log.Ops[i])}
	} else if f := n.factAt(position); f != nil {
		events = []event{n.factEvent(f, proof)}
	}
	for i := range events {
		events[i].rank, events[i].Remark = proof, causeMark
	}
	return events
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
			events = append(events, n.logLine(op))
		}
	}
	return withRank(decisive, events)
}
