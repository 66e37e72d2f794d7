package recipes

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// This file has the values of Availability.Blocked.

// The names of the operations that wait for a change (workloads/drill).
const (
	nextEdition = "next edition" // Token is the edition that the caller has
	nextConfig  = "next config"
	meetingOver = "over"
)

// until is the time before an instant.
func until(at clock.Instant) held.Times { return held.Times{{From: 0, To: at}} }

// firstReturn returns when the first of the successful operations that fit returned, or clock.Never.
func firstReturn(ops []*history.Op, fits func(*history.Op) bool) clock.Instant {
	at := clock.Never
	for _, op := range ops {
		if op.Status == history.OK && fits(op) {
			at = min(at, op.ReturnAt)
		}
	}
	return at
}

// ByHolders blocks an acquire while so many clients hold something. A reader is blocked by writers, also those that wait.
// An observer of an election is blocked until a later leader than the one it knows leads.
func ByHolders(permits int) func(*Waits, *history.Op) held.Times {
	return func(w *Waits, op *history.Op) held.Times {
		var all []held.Interval
		switch {
		case op.Name == nextLeader:
			for _, h := range w.e.Holds() {
				if h.Acquire.Token > op.Version && len(w.named(Intrusion)) == 0 {
					all = append(all, held.Interval{From: h.Acquire.ReturnAt, To: when(w.e, h.Until)})
				}
			}
			return held.Union(all).Complement()
		case op.Kind != history.Acquire:
			return nil
		}
		for _, h := range w.holds {
			if !together(op, h.acquire) {
				all = append(all, h.Interval)
			}
		}
		for _, other := range w.named(string(history.Acquire)) {
			if op.Text == shared && other.Text != shared {
				all = append(all, w.d.Span(other))
			}
		}
		return held.AtLeast(permits, all)
	}
}

// ByEmptyQueue blocks a take unless an element is certainly there, due, and not held by another consumer.
func ByEmptyQueue(w *Waits, op *history.Op) held.Times {
	if op.Kind != history.Acquire {
		return nil
	}
	if op.Return == 0 || datesDiffer(w.e.Log) { // only its return records the consumer's date
		return until(clock.Never)
	}
	var ready []held.Interval
	uncertain := 0 // takes that may have removed an element without returning it
	for _, q := range queuesOf(w.e) {
		for _, idle := range q.idle {
			if idle != op && idle.Status != history.Fail && idle.Call < op.Return {
				uncertain++
			}
		}
		for _, x := range q.elements {
			if x.putBefore(checkers.Endless) {
				due := op.ReturnAt.Add(time.Duration(x.put.Version-op.Version+1) * time.Millisecond)
				ready = append(ready, w.offered(x, max(x.put.ReturnAt, due))...)
			}
		}
	}
	return held.AtLeast(uncertain+1, ready).Complement()
}

// offered returns when an element could be taken: until its first delivery, and again after each consumer that did not finish it.
func (w *Waits) offered(x *element, from clock.Instant) (all []held.Interval) {
	for _, h := range w.holds {
		if !slices.Contains(x.takes, h.acquire) {
			continue
		}
		all = append(all, held.Interval{From: from, To: h.From})
		if h.acquire.Token == 0 || slices.Contains(x.dones, h.release) {
			return all
		}
		from = max(from, h.To)
	}
	return append(all, held.Interval{From: from, To: clock.Never})
}

// datesDiffer reports whether a fault has changed the wall clock of a client.
func datesDiffer(l *history.Log) bool {
	return slices.ContainsFunc(l.FaultSpans(), func(s history.FaultSpan) bool {
		return s.On.Fault.AffectsClock() && (s.On.Hosts == nil || len(s.On.Hosts.Clients) > 0)
	})
}

// ByShutGate blocks a client from the time that the barrier may be closed until it has certainly been opened.
func ByShutGate(w *Waits, op *history.Op) held.Times {
	if op.Name != "pass" {
		return nil
	}
	var all []held.Interval
	for _, shut := range w.named("shut") {
		opened := firstReturn(w.named("open"), func(open *history.Op) bool { return w.settledBefore(shut, open) })
		all = append(all, held.Interval{From: shut.CallAt, To: opened})
	}
	return held.Union(all)
}

// settledBefore reports whether an operation could no longer take effect when another began.
func (w *Waits) settledBefore(first, second *history.Op) bool {
	if first.Status == history.OK {
		return first.Return < second.Call
	}
	return w.unsteady.LongestGap(w.d.Span(first).To, second.CallAt).Length() > w.d.Call()
}

// ByParty blocks a client that enters a round until enough others wait too, and one that leaves while others are inside.
func ByParty(w *Waits, op *history.Op) held.Times {
	var waiting, inside []held.Interval
	for _, enter := range w.named("enter") {
		if enter.Value != op.Value {
			continue
		}
		stay := w.d.Span(enter)
		if enter.Status == history.OK {
			stay.To = w.d.Death(enter)
		}
		for _, leave := range w.named("leave") {
			if leave.Client == enter.Client && leave.Value == enter.Value && leave.Call > enter.Call {
				stay.To = min(stay.To, leave.CallAt)
			}
		}
		waiting, inside = append(waiting, w.d.Span(enter)), append(inside, stay)
	}
	if op.Name == "leave" {
		return held.Union(inside)
	}
	begun := firstReturn(w.named("enter"), func(enter *history.Op) bool { return enter.Value == op.Value })
	if w.mayBeRecreated(op, begun) {
		begun = max(begun, op.CallAt.Add(roundRecheck))
	}
	return held.Union(held.AtLeast(int(op.Version), waiting), []held.Interval{{From: begun, To: clock.Never}}).Complement()
}

// roundRecheck is how long the double barrier may take to report that a recreated round is over.
const roundRecheck = 10 * time.Second

// mayBeRecreated reports whether an enter can have found the node of its round as a late client created it again: that client
// failed to enter the round after it had begun, and after a later round had been entered.
func (w *Waits) mayBeRecreated(op *history.Op, begun clock.Instant) bool {
	enters := w.named("enter")
	return slices.ContainsFunc(enters, func(late *history.Op) bool {
		end := w.d.Span(late).To
		later := func(other *history.Op) bool { return other.Value > op.Value && other.CallAt <= end }
		return late != op && late.Value == op.Value && late.Status != history.OK && begun <= end && late.CallAt <= w.d.Span(op).To && slices.ContainsFunc(enters, later)
	})
}

// ByUnchanged blocks a client that waits for a new value, or a new configuration, until one has been written.
func ByUnchanged(w *Waits, op *history.Op) held.Times {
	switch op.Name {
	case nextEdition:
		return until(firstReturn(w.named("set", "get"), func(other *history.Op) bool { return editionAfter(other) > op.Token }))
	case nextConfig, "read":
		return w.unpublished(op)
	}
	return nil
}

// unpublished returns when there may be no whole configuration that is later than the one that a reader has.
func (w *Waits) unpublished(op *history.Op) held.Times {
	publications, first := w.named("publish"), clock.Never
	var all []held.Interval
	for _, p := range publications {
		replaced := firstReturn(publications, func(later *history.Op) bool { return w.settledBefore(p, later) })
		if p.Status == history.OK {
			replaced = p.ReturnAt
		}
		all = append(all, held.Interval{From: p.CallAt, To: replaced})
		if p.Status == history.OK && (op.Name == "read" || p.Call > op.Call) {
			first = min(first, p.ReturnAt)
		}
	}
	return held.Union(all, until(first))
}

// ByRendezvous blocks a client until the rendezvous is filled or over, whichever it waits for.
func ByRendezvous(w *Waits, op *history.Op) held.Times {
	if op.Name != "meet" && op.Name != meetingOver {
		return nil
	}
	end := clock.Instant(0)
	for _, n := range w.e.Ephemerals() {
		if n.Path == string(op.Path) {
			end = when(w.e, n.Deleted)
		}
	}
	if op.Name == "meet" {
		end = min(end, firstReturn(w.named("fill"), func(fill *history.Op) bool { return fill.Path == op.Path }))
	}
	return until(end)
}

// ByBusyWorkers blocks a task while any worker is busy.
func ByBusyWorkers(w *Waits, op *history.Op) held.Times {
	var all []held.Interval
	for _, job := range w.named(carryOut) {
		all = append(all, w.d.Span(job))
	}
	return held.Union(all)
}
