package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// causeMark is the remark of the step from which the violation is known to follow.
const causeMark = "the cause"

// namedCause returns the event that a checker has named. Most lost replies do no harm, so a request without a reply is not marked
// on the checker's word: see markLoss.
func (n *narrator) namedCause(position uint64) []event {
	var e event
	switch op, f := n.opAt(position), n.factAt(position); {
	case op != nil && isUnanswered(op):
		return withRank(decisive, []event{n.logLine(op)})
	case op != nil:
		e = n.logLine(op)
	case f != nil:
		e = n.factEvent(f, proof)
	default:
		return nil
	}
	e.rank, e.Remark = proof, causeMark
	return []event{e}
}

func (n *narrator) opAt(position uint64) *history.Op {
	if i := slices.IndexFunc(n.log.Ops, func(op history.Op) bool { return op.Call == position }); i >= 0 {
		return &n.log.Ops[i]
	}
	return nil
}

func isUnanswered(op *history.Op) bool { return op.Status == history.Unknown || op.Return == 0 }

// suspectLoss returns the request that is likeliest to be the cause, if a fault left it without a reply, and the position of that
// fault. Otherwise the position is 0.
func (n *narrator) suspectLoss(named uint64) (_ identity, fault uint64) {
	op := n.opAt(named)
	if named == 0 && n.isStall() && n.cause.Culprit().Sign != cause.Repeated {
		op = n.cause.Culprit().Request
	}
	switch c := n.carrier; {
	case op != nil && op.Status == history.Unknown && !n.expiredWith(op):
		return identity{op: op}, n.faultDuring(op.Client, op.CallAt, op.ReturnAt)
	case c != nil && !c.OneWay && (c.Reply == nil || c.Reply.Arrived == clock.Never || c.Reply.Arrived.Sub(c.Reply.Sent) >= long):
		return identity{call: c}, n.faultDuring(c.From.Process, c.Request.Sent, c.Request.Sent.Add(long))
	}
	return identity{}, 0
}

// expiredWith reports whether the session of a request was never resumed after it. Its fault has then done more than lose a reply.
func (n *narrator) expiredWith(op *history.Op) bool {
	s := n.index.Session(op.Session)
	return s.Expired != nil && s.Expired.Seq <= n.to && !slices.ContainsFunc(s.Handshakes, func(hello *history.Op) bool { return hello.Call > op.Call })
}

// faultDuring returns the position of the last fault that hit a process within a time, or 0. A fault of a server does not count,
// because it loses the requests of all clients.
func (n *narrator) faultDuring(process int, from, until clock.Instant) uint64 {
	for _, f := range slices.Backward(n.index.Faults()) {
		if f.Hits(process) && f.On.At <= until && from <= f.End() {
			return f.On.Seq
		}
	}
	return 0
}

// markLoss marks the suspect loss as the cause, if the plan passes without its fault.
func (n *narrator) markLoss(events []event, f Finding) []event {
	lost, fault := n.suspectLoss(f.Finding.Cause)
	for i := range events {
		if e := &events[i]; fault != 0 && fault == f.Finding.NeededFault && e.identity() == lost {
			e.rank, e.Remark = proof, causeMark
		}
	}
	return events
}

// SuspectFault returns the position of the fault that a run must do without to confirm the cause of a finding, or 0.
func (f Finding) SuspectFault() uint64 {
	n := newNarrator(f)
	if f.Finding.Cause == 0 && !n.isStall() {
		return 0
	}
	n.investigate(f)
	_, fault := n.suspectLoss(f.Finding.Cause)
	return fault
}

// failedCalls returns the last request that failed, or got no reply, of each real process that the finding is about. The
// requests of a busy client would otherwise crowd out that of one which has been stuck since.
func (n *narrator) failedCalls() (events []event) {
	for i := len(n.log.Ops) - 1; i >= 0 && n.processes; i-- {
		op := &n.log.Ops[i]
		isRequest := op.Kind == history.Wire && op.Name != history.Handshake || op.Kind == history.Operation
		if !isRequest || op.Status != history.Fail && op.Status != history.Unknown || op.Client == 0 || !n.clients[op.Client] || op.Return > n.to {
			continue
		}
		onlyWaits := n.blames() && n.cause.Culprit().Process != 0 && op.Client != n.cause.Culprit().Process
		if !onlyWaits && !slices.ContainsFunc(events, func(e event) bool { return e.op.Client == op.Client }) {
			events = append(events, n.logLine(op))
		}
	}
	return withRank(decisive, events)
}
