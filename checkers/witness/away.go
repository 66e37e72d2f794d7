package witness

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The states of sessions, as the events that tell of them.
const (
	connected    = "session connected"
	disconnected = "session disconnected"
)

// states are the events of each client that tell what became of its session, in order.
type states map[int][]*history.Op

func statesOf(e *checkers.Evidence) states {
	all := states{}
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Event && op.Source == history.FromSession {
			all[op.Client] = append(all[op.Client], op)
		}
	}
	return all
}

// around returns the last event of a client before a position, and the next; nil: there is none.
func (s states) around(client int, at uint64) (before, next *history.Op) {
	list := s[client]
	i, _ := slices.BinarySearchFunc(list, at, func(op *history.Op, at uint64) int { return cmp.Compare(op.Call, at) })
	if i > 0 {
		before = list[i-1]
	}
	if i < len(list) {
		next = list[i]
	}
	return before, next
}

// judgeOutages judges that a client that hears nothing for long is told that it is disconnected. To be without an answer is not
// enough: events of watches and answers to pings are signs of life, and a client takes only silence for an outage.
func (w *replay) judgeOutages() {
	if w.cfg.Behind == 0 || !w.allTold() { // clients do not say that they stood still
		return
	}
	end, still := w.lastInstant(), w.standstills()
	for i := range w.evidence.Ops {
		op := &w.evidence.Ops[i]
		if op.Kind != history.Wire || op.Detail == nil || op.Detail.HeardAt == 0 {
			continue
		}
		heard := op.Detail.HeardAt
		due := heard.Add(w.cfg.Behind)
		_, died := w.evidence.Died.After(op.Client, op.Call)
		last, _ := w.states.around(op.Client, checkers.Endless)
		if last == nil || died || end <= due || still.touch(heard, due) {
			continue // one that tells nobody of its sessions, or need not notice
		}
		w.Examined(1)
		w.Threat(silence, 1)
		if told := w.states.cutOff(op.Client, heard); told == nil || told.CallAt > due {
			w.Find(OutageNoticed, "not noticed", outcome.Bug, []uint64{op.Call, cmp.Or(told, last).Call}, "%s received nothing after %s on the connection opened at %s, but %s later it had still not reported a disconnection",
				checkers.ClientName(op.Client), heard, op.ReturnAt, w.cfg.Behind)
		}
	}
}

// cutOff returns the first event from an instant on by which a client is told that it is no longer connected, or nil.
func (s states) cutOff(client int, from clock.Instant) *history.Op {
	i := slices.IndexFunc(s[client], func(op *history.Op) bool { return op.Name != connected && from <= op.CallAt })
	if i < 0 {
		return nil
	}
	return s[client][i]
}

// spans are the intervals of some faults.
type spans []history.FaultSpan

// standstills are the faults that pause or slow a program, or change its clock, so that it notices nothing in time.
func (w *replay) standstills() spans {
	return slices.DeleteFunc(w.evidence.FaultSpans(), func(s history.FaultSpan) bool {
		return !s.On.Fault.AffectsClock() && !s.On.Fault.Is("pause", "slowcpu")
	})
}

func (s spans) touch(from, to clock.Instant) bool {
	return slices.ContainsFunc(s, func(x history.FaultSpan) bool { return x.On.At <= to && from <= x.End() })
}

// lastInstant is the last of which the evidence tells.
func (w *replay) lastInstant() (last clock.Instant) {
	for i := range w.evidence.Ops {
		last = max(last, w.evidence.Ops[i].CallAt, w.evidence.Ops[i].ReturnAt)
	}
	for i := range w.evidence.Facts {
		last = max(last, w.evidence.Facts[i].At)
	}
	return last
}

// judgeAway judges that a program that waits is told nothing by a watch from when it is disconnected until it is connected
// again. What its client had been told before may yet come, at the same moment.
func (v *watchers) judgeAway(r *registration) {
	for _, wait := range r.waits {
		_, cut := v.replay.states.around(wait.Client, wait.Call)
		if cut == nil || cut.Name != disconnected || cut.Call > checkers.End(wait) {
			continue
		}
		v.replay.Threat(cutOffWaiting, 1)
		_, next := v.replay.states.around(wait.Client, cut.Call+1)
		i := slices.IndexFunc(r.events, func(e *history.Op) bool { return e.Call > cut.Call && e.CallAt > cut.CallAt })
		if i < 0 || next != nil && next.Call < r.events[i].Call {
			continue
		}
		e := r.events[i]
		v.replay.Find(SilentAway, "told", outcome.Bug, []uint64{r.left.seq(), cut.Call, e.Call}, "%s was notified at %s that %s had the event %s, although it had been disconnected since %s",
			checkers.ClientName(e.Client), e.CallAt, e.Path, told[e.Name], cut.CallAt)
	}
}
