package reports

import (
	"cmp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// maxGuestSteps is maxSteps for a finding about a guest, whose timeline has several kinds of context.
const maxGuestSteps = 32

// How many events of each kind precede a finding about a guest.
const (
	lastRequests    = 4
	lastWatchEvents = 2
	lastHandshakes  = 3
	lastSessionEnds = 2
	lastWrites      = 3
	lastLogLines    = 3
	lastInterrupted = 3 // requests that got no reply
	linesAfterFault = 5
)

// aboutGuest reports whether the evidence is something that a guest did on its own: neither a lock nor a rule of the servers.
func (n *narrator) aboutGuest() bool {
	if n.observed() || len(n.stack) > 0 || n.race != nil {
		return true
	}
	dialed := false
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if n.evidence[f.Seq] && f.Guest != nil && f.Server == 0 && f.Kind != history.LeaseGranted {
			return true
		}
		dialed = dialed || f.Kind == history.Dialed
	}
	return dialed && !n.servers && n.onlyRequests()
}

// onlyRequests reports whether there is evidence, and none of it is an operation of a lock or a recipe.
func (n *narrator) onlyRequests() bool {
	return len(n.places) > 0 && !slices.ContainsFunc(n.log.Ops, func(op history.Op) bool {
		return n.evidence[op.Call] && op.Kind != history.Wire && op.Kind != history.Call && op.Kind != history.Event
	})
}

// withoutInstantEnds drops the ends of faults that take no time. A guest's timeline needs the room.
func (n *narrator) withoutInstantEnds(events []event) []event {
	ends := map[uint64]bool{}
	for _, s := range n.log.FaultSpans() {
		if n.guest && s.Off != nil && s.On.Fault.For == 0 {
			ends[s.Off.Seq] = true
		}
	}
	return slices.DeleteFunc(events, func(e event) bool { return ends[e.pos] && !e.Contradiction })
}

// context returns what the evidence does not name and a reader needs, without the events that the timeline has already.
func (n *narrator) context(have []event) (more []event) {
	switch {
	case n.workload:
		more = n.workloadContext()
	case n.guest:
		more = n.guestContext()
	case n.planned:
		more = slices.Concat(n.plannedOps(), n.packets, n.failedAssertion())
	}
	if n.custom {
		for _, op := range n.explaining {
			more = append(more, n.logLine(op))
		}
		more = withoutRepeats(slices.Concat(more, n.serverContext(), n.serviceContext()))
	}
	for _, e := range n.failedCalls() {
		more = append(slices.DeleteFunc(more, func(o event) bool { return o.op == e.op }), e)
	}
	more = slices.Concat(more, n.serverDisks(), n.exchangeContext(), n.halfOpenContext(), n.panicEvent(), n.race, n.printedStacks())
	return slices.DeleteFunc(more, func(e event) bool {
		return slices.ContainsFunc(have, func(h event) bool { return h.pos == e.pos && !e.between || h.op != nil && h.op == e.op })
	})
}

// guestContext returns what the clients concerned did last, and the last writes to the nodes involved.
func (n *narrator) guestContext() []event {
	var requests, handshakes, lines []event
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		pos, at := place(op)
		if op.Call > n.to || op.Client == 0 || len(n.clients) > 0 && !n.clients[op.Client] {
			continue
		}
		if pos > n.to {
			pos, at = op.Call, op.CallAt
		}
		e := event{pos: pos, weight: context, op: op, Step: opStep(op, at, "")}
		switch {
		case op.Kind == history.Note && !n.isNoise(op):
			lines = append(lines, e)
		case op.Kind == history.Wire && op.Name == history.Handshake:
			handshakes = append(handshakes, e)
		case op.Kind == history.Wire || op.Kind == history.Operation:
			requests = append(requests, e)
		}
	}
	interrupted := slices.DeleteFunc(slices.Clone(requests), func(e event) bool { return e.op.Status != history.Unknown })
	reaction, race := n.afterLastFault(lines), n.aroundFirstChange(requests)
	requests = n.latest(requests, lastRequests)
	ops := slices.Concat(requests, n.latest(interrupted, lastInterrupted), n.latest(handshakes, lastHandshakes),
		n.latest(lines, lastLogLines), n.latest(reaction, linesAfterFault), n.latest(race, len(race)))
	slices.SortStableFunc(ops, func(a, b event) int { return cmp.Compare(a.pos, b.pos) })
	return append(slices.CompactFunc(ops, func(a, b event) bool { return a.op == b.op }), n.guestFacts(n.pathsOf(requests))...)
}

// aroundFirstChange returns the requests just before and after the first change of a node in the evidence. If a watcher
// has missed that change, they show how.
func (n *narrator) aroundFirstChange(requests []event) []event {
	first := slices.IndexFunc(n.proof, func(f *history.Fact) bool { return f.Kind == history.NodeChanged })
	declared := slices.IndexFunc(n.proof, func(f *history.Fact) bool { return f.Kind.Declares() })
	if first < 0 || declared < 0 {
		return nil
	}
	own := slices.DeleteFunc(slices.Clone(requests), func(e event) bool { return e.op.Client != n.proof[declared].Client })
	i := sort.Search(len(own), func(i int) bool { return own[i].op.Call > n.proof[first].Seq })
	return own[max(0, i-2):min(len(own), i+2)]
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

// latest returns the last few operations, in the order of the timeline. Of several in a row that are alike it keeps the first, which
// shows since when a client has been repeating itself.
func (n *narrator) latest(events []event, most int) []event {
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.pos, b.pos) })
	events = slices.CompactFunc(events, func(a, b event) bool {
		x, y := a.op, b.op
		return x.Client == y.Client && x.Name == y.Name && x.Path == y.Path && x.Status == y.Status && x.Code == y.Code && x.Session == y.Session && x.Watches == y.Watches &&
			(!x.Watches || x.Zxid == y.Zxid)
	})
	events = tail(events, most)
	for i := range events {
		events[i].Text = n.opText(events[i].op)
	}
	return events
}

func tail[T any](all []T, most int) []T { return all[max(0, len(all)-most):] }
