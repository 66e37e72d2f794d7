package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Exclusion judges what can be promised of beliefs: who is told in time that it may have lost
// what it held, and runs, has stopped before somebody else is told that it holds it. Checkers.Belief
// judges the promise that nobody can keep.
func Exclusion() checkers.Checker {
	return checkers.New(meChecker, of(meChecker), func(e *checkers.Evidence, r *checkers.Result) {
		beliefs(e, r, func(earlier []*checkers.Hold, h *checkers.Hold) {
			if len(earlier) > 0 {
				first, second := earlier[0].Acquire, h.Acquire
				r.Find(MELiveRule, "two holders", outcome.Bug, []uint64{first.Call, second.Call},
					"%s had held %s since %s, was not paused, and had not released it when %s also acquired it at %s",
					checkers.ClientName(first.Client), first.Name, first.ReturnAt, checkers.ClientName(second.Client), second.ReturnAt)
			}
		})
	})
}

// beliefs tells of each belief to hold something, and of the earlier ones to hold the same that
// go on when it begins, and for which there is no excuse: who stands still is told late, and a
// server whose clock is fast ends sessions early.
func beliefs(e *checkers.Evidence, r *checkers.Result, begins func(earlier []*checkers.Hold, h *checkers.Hold)) {
	holds, deluded, open := e.Holds(), delusions(e), map[string][]*checkers.Hold{}
	first := entries(holds)
	for _, h := range holds {
		r.Examined(1)
		r.Threat(LostWhileHeld, len(e.Lost(h.Acquire.Client, h.Acquire.Return, h.Until)))
		on := h.Acquire.Name
		open[on] = slices.DeleteFunc(open[on], func(o *checkers.Hold) bool { return o.Until < h.Acquire.Return })
		begins(slices.DeleteFunc(slices.Clone(open[on]), func(o *checkers.Hold) bool {
			return slices.ContainsFunc(deluded, func(d interval) bool {
				return d.from <= h.Acquire.ReturnAt && min(o.Acquire.CallAt, first(o), first(h)) <= d.to
			})
		}), h)
		open[on] = append(open[on], h)
	}
}

// entries returns when who acquires again what it holds, without releasing it, did so first: what it
// believes is what it was told then. Of others that is never.
func entries(holds []*checkers.Hold) (first func(h *checkers.Hold) clock.Instant) {
	again, last := map[*checkers.Hold]*checkers.Hold{}, map[int]*checkers.Hold{} // by client
	for _, h := range holds {
		if before := last[h.Acquire.Client]; before != nil && before.Until == h.Acquire.Call {
			again[h] = before
		}
		last[h.Acquire.Client] = h
	}
	return func(h *checkers.Hold) clock.Instant {
		at := clock.Never
		for before := again[h]; before != nil; before = again[before] {
			at = before.Acquire.CallAt
		}
		return at
	}
}

// interval is virtual time, from and to.
type interval struct{ from, to clock.Instant }

// delusions are the intervals in which programs were paused or clocks were wrong, in order.
func delusions(e *checkers.Evidence) []interval { return intervals(e, deludes) }

// intervals returns when the selected faults were active, in order.
func intervals(e *checkers.Evidence, selected func(*history.Fact) bool) (all []interval) {
	for _, s := range e.FaultSpans() {
		if selected(s.On) {
			all = append(all, interval{s.On.At, s.End()})
		}
	}
	return all
}
