package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// How many events of each kind precede a finding about a guest.
const (
	lastHandshakes  = 3
	lastLogLines    = 3
	linesAfterFault = 5
)

// context returns what the evidence does not name and a reader needs.
func (n *narrator) context() (more []event) {
	switch n.topic {
	case aboutWorkload:
		more = append(n.workloadContext(), n.callsOfEvidence()...)
	case aboutProgram:
		more = n.guestContext()
	case aboutRequests, aboutModel:
		more = slices.Concat(n.plannedOps(), n.packets, n.failedAssertion(), n.callsOfEvidence())
	}
	if n.custom {
		for _, op := range n.explaining {
			more = append(more, n.logLine(op))
		}
		more = withoutRepeats(merged(more, n.serverContext(), n.serviceContext()))
	}
	return slices.Concat(n.failedCalls(), more, n.serverDisks(), n.exchangeContext(), n.halfOpenContext(), n.panicEvent(), n.race, n.printedStacks())
}

// guestContext returns the last handshakes and log lines of the clients concerned.
func (n *narrator) guestContext() []event {
	var handshakes, lines []event
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if op.Call > n.to || op.Client == 0 || len(n.clients) > 0 && !n.clients[op.Client] {
			continue
		}
		pos, at := place(op)
		if pos > n.to {
			pos, at = op.Call, op.CallAt
		}
		e := event{pos: pos, rank: context, op: op, Step: opStep(op, at, "")}
		switch {
		case op.Kind == history.Note && !n.isNoise(op):
			lines = append(lines, e)
		case op.Kind == history.Wire && op.Name == history.Handshake:
			e.rank = further
			if op.Call < n.index.FirstFault() {
				e.rank = aside
			}
			handshakes = append(handshakes, e)
		}
	}
	if own := slices.DeleteFunc(slices.Clone(lines), n.isLibraryLine); len(own) > 0 {
		lines = own
	}
	return slices.Concat(n.latest(handshakes, lastHandshakes), n.latest(lines, lastLogLines), n.latest(n.afterLastFault(lines), linesAfterFault))
}

func (n *narrator) isLibraryLine(e event) bool {
	return n.isOfLibrary(&output.Entry{Notes: []*history.Op{e.op}, Line: e.op.Name})
}

// latest returns the last few operations, in the order of the timeline. Of several in a row that are alike it keeps the first, which
// shows since when a client has been repeating itself.
func (n *narrator) latest(events []event, most int) []event {
	sorting.Stable(events, comparePositions)
	events = tail(slices.CompactFunc(events, func(a, b event) bool {
		return a.op.Client == b.op.Client && a.op.Name == b.op.Name && a.op.Status == b.op.Status && a.op.Session == b.op.Session
	}), most)
	for i := range events {
		events[i].Text = n.words.opText(events[i].op)
	}
	return events
}

// afterLastFault returns the first log lines after the last fault began. A library often goes wrong there, long before it shows.
func (n *narrator) afterLastFault(lines []event) []event {
	began := clock.Never
	for _, s := range n.log.FaultSpans() {
		if s.On.Seq < n.to {
			began = s.On.At
		}
	}
	after := slices.DeleteFunc(slices.Clone(lines), func(e event) bool { return e.At < began })
	return after[:min(len(after), linesAfterFault)]
}

func tail[T any](all []T, most int) []T { return all[max(0, len(all)-most):] }
