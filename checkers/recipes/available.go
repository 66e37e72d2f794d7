package recipes

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const availableChecker = "recipe-available"

// AvailableRule is broken by a wait or a refusal without a reason.
const AvailableRule = "AVAILABLE"

var availableRules = []checkers.Rule{
	{ID: AvailableRule, Checker: availableChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: GaveUp,
		Quote: "Without faults, a call does not wait for, time out on or refuse something that is available."},
}

// Availability says when the calls of one recipe have a reason to wait.
type Availability struct {
	// Blocked returns when an operation may wait for other clients. If it is nil, none may.
	Blocked func(w *Waits, op *history.Op) held.Times
	// Delay is how long the recipe itself may wait, such as a grace period. Locks have none after a clean release.
	Delay time.Duration
	// ByDate says that the delay is measured with the clients' wall clocks. It has no bound if a fault changes one.
	ByDate bool
}

// Available checks that no call of a recipe waits, and none is refused, while what it asks for is available. It ignores the
// times at which a fault can be felt.
func Available(b progress.Bounds, a Availability) checkers.Checker {
	return checkers.New(availableChecker, availableRules, func(e *checkers.Evidence, r *checkers.Result) {
		if a.ByDate && datesDiffer(e.Log) {
			return
		}
		w := &Waits{d: progress.Find(e.Log, b), e: e}
		for i := range e.Ops {
			if op := &e.Ops[i]; ByRecipe(op) {
				w.ops = append(w.ops, op)
			}
		}
		w.unsteady, w.holds = held.Union(w.d.Unsteady(), injected(e.Log)), w.findHolds()
		for _, op := range w.ops {
			r.Examined(1)
			if op.Failure() == history.GaveUp {
				r.Threat(GaveUp, 1)
			}
			w.checkWait(r, op, a)
			w.checkRefusal(r, op, a)
			w.checkOver(r, op)
		}
	})
}

// Waits is what an Availability may know of a history.
type Waits struct {
	d        *progress.Disturbances
	e        *checkers.Evidence
	ops      []*history.Op // of recipes
	holds    []holding
	unsteady held.Times
}

// holding is a grant, from its delivery until it was given back. A holder that was notified of a loss may still block others.
type holding struct {
	held.Interval
	acquire, release *history.Op // release is nil if there was none
}

func (w *Waits) findHolds() (all []holding) {
	for _, op := range w.ops {
		if op.Kind == history.Acquire && op.Status == history.OK {
			all = append(all, holding{held.Interval{From: op.ReturnAt, To: w.d.Death(op)}, op, nil})
		}
		for i := range all {
			if h := &all[i]; op.Kind == history.Release && h.release == nil && h.acquire.Client == op.Client && h.acquire.Name == op.Name {
				h.To, h.release = min(h.To, w.d.Span(op).To), op
			}
		}
	}
	return all
}

// named returns the operations with one of the names.
func (w *Waits) named(names ...string) (all []*history.Op) {
	for _, op := range w.ops {
		if slices.Contains(names, what(op)) {
			all = append(all, op)
		}
	}
	return all
}

func (w *Waits) checkWait(r *checkers.Result, op *history.Op, a Availability) {
	span, bound := w.d.Span(op), w.d.Call()
	if span.Length() <= bound || op.Name == "change" && refusedDuring(w.e.Log, op, span.To) { // a refusal ends a self-healing node
		return
	}
	var blocked held.Times
	if a.Blocked != nil {
		blocked = a.Blocked(w, op)
	}
	delay := w.delay(op, a)
	if gap := held.Union(w.unsteady, blocked, w.delayedAhead(op, delay)).LongestGap(span.From, span.To); gap.Length() > bound+delay {
		r.Find(AvailableRule, what(op)+" waits", outcome.Bug, []uint64{op.Call},
			"%s called %s on %s at %s and waited from %s to %s, although no fault was active and no other client was in its way",
			checkers.ClientName(op.Client), what(op), Subject(op), op.CallAt, gap.From, gap.To)
	}
}

// delayedAhead returns when an acquire that failed in the end may have been ahead of another, and waiting out the recipe's
// delay. The next one waits it out again, from the start.
func (w *Waits) delayedAhead(op *history.Op, delay time.Duration) (all []held.Interval) {
	if op.Kind != history.Acquire || delay == 0 {
		return nil
	}
	for _, other := range w.named(string(history.Acquire)) {
		if span := w.d.Span(other); other.Client != op.Client && other.Status != history.OK && span.From <= op.CallAt.Add(w.d.Call()) {
			all = append(all, held.Interval{From: max(span.From, span.To.Add(-delay)), To: span.To})
		}
	}
	return all
}

// delay returns the recipe's delay, or 0 for an acquire that follows a clean release.
func (w *Waits) delay(op *history.Op, a Availability) time.Duration {
	end := w.d.Span(op).To
	var last *holding // that began before the call
	clean := false    // that one was released, and so were the later ones
	for i := range w.holds {
		h := &w.holds[i]
		switch released := h.release != nil && h.release.Status == history.OK; {
		case h.acquire == op || h.From >= end:
		case h.From < op.CallAt && (last == nil || last.From <= h.From):
			last, clean = h, released
		case h.From >= op.CallAt && !released:
			return a.Delay
		}
	}
	if op.Kind != history.Acquire || !clean || w.unsteady.Touches(last.acquire.CallAt, end) {
		return a.Delay
	}
	for _, other := range w.named(string(history.Acquire), Intrusion) { // one that gave up may have had the lock for a moment
		failed := other.Name == Intrusion || other.Status != history.OK && other.Failure() != history.Unavailable
		if span := w.d.Span(other); failed && span.From <= end && span.To >= last.acquire.CallAt {
			return a.Delay
		}
	}
	return 0
}

// checkRefusal checks an acquire that did not wait, and an answer that there is no leader.
func (w *Waits) checkRefusal(r *checkers.Result, op *history.Op, a Availability) {
	refused := op.Kind == history.Acquire && op.Failure() == history.Unavailable
	leaderless := op.Name == whoLeads && op.Status == history.OK && op.Token == 0
	if !refused && !leaderless {
		return
	}
	since := op.CallAt.Add(-w.d.Call() - w.delay(op, a)) // a node may be removed in the background
	switch {
	case w.unsteady.Touches(since, op.ReturnAt):
	case refused && !w.contended(op, since):
		r.Find(AvailableRule, "acquire is refused", outcome.Bug, []uint64{op.Call},
			"%s was refused %s at %s, although no other client held it or asked for it", checkers.ClientName(op.Client), Subject(op), op.ReturnAt)
	case leaderless && w.ledThroughout(op):
		r.Find(AvailableRule, "no leader is reported", outcome.Bug, []uint64{op.Call},
			"%s learned at %s that %s has no leader, although one led during the whole call", checkers.ClientName(op.Client), op.ReturnAt, op.Path)
	}
}

// checkOver checks an answer that a round or a rendezvous is over, or that another client has filled the rendezvous.
func (w *Waits) checkOver(r *checkers.Result, op *history.Op) {
	if op.Failure() != history.Unavailable {
		return
	}
	earlier := func(name string, fits func(*history.Op) bool) bool {
		return slices.ContainsFunc(w.named(name), func(other *history.Op) bool { return other != op && other.Call < op.Return && fits(other) })
	}
	caused := true
	switch op.Name {
	case "enter":
		caused = earlier("enter", func(other *history.Op) bool { return other.Value > op.Value })
	case "fill", "meet":
		caused = op.Name == "fill" && earlier("fill", func(other *history.Op) bool { return other.Path == op.Path }) ||
			w.d.Unsteady().Touches(op.CallAt, op.ReturnAt) || // its server may lag
			!slices.ContainsFunc(w.e.Ephemerals(), func(n *checkers.Ephemeral) bool { return n.Path == string(op.Path) && n.Deleted > op.Return })
	}
	if !caused {
		r.Find(AvailableRule, op.Name+" is refused", outcome.Bug, []uint64{op.Call},
			"%s called %s on %s at %s, and no other call explains its error: %s", checkers.ClientName(op.Client), op.Name, op.Path, op.CallAt, op.Error)
	}
}

// contended reports whether another request can have been in the way of an acquire. One that failed counts if it ended after since.
func (w *Waits) contended(op *history.Op, since clock.Instant) bool {
	rival := func(other *history.Op) bool {
		sameCall := other.Client == op.Client && other.ReturnAt == op.ReturnAt // of a lock that consists of several
		return !sameCall && other.CallAt <= op.ReturnAt && !together(op, other)
	}
	for _, h := range w.holds {
		clean := h.release != nil && h.release.Status == history.OK
		if rival(h.acquire) && (h.To >= op.CallAt || !clean && h.To >= since) {
			return true
		}
	}
	return slices.ContainsFunc(w.named(string(history.Acquire)), func(other *history.Op) bool {
		return rival(other) && other.Status != history.OK && w.d.Span(other).To >= since
	})
}

func (w *Waits) ledThroughout(op *history.Op) bool {
	return len(w.named(Intrusion)) == 0 && slices.ContainsFunc(w.e.Holds(), func(h *checkers.Hold) bool {
		return h.Acquire.Return < op.Call && op.Return < h.Until
	})
}
