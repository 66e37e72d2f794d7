package shrink

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// Whether a fault at a write does harm often depends on who sends that write, or whom it concerns. So these guesses try one
// fault at each of several consecutive writes. They aim late in the load: little work follows that could repair the damage,
// and real processes can begin all these runs from one checkpoint.

const (
	// sweptWrites is how many consecutive writes of a class are tried.
	sweptWrites = 3
	// sweepRuns bounds the runs of one sweep.
	sweepRuns = 9
)

func atWrite(kind fault.Kind, event, class string) fault.Clause {
	return fault.Clause{Kind: kind, Who: fault.It(), On: event, Request: class}
}

// lastWrite returns the last evidence that is a client's write, and whether the rule broke there. In a stall, the work may have
// ended with that write.
func (g *guesser) lastWrite() (_ Event, breaksRule bool) {
	for _, e := range slices.Backward(g.evidence) {
		if len(e.Writes) > 0 {
			return e, e.End+aftermath >= g.evidence[len(g.evidence)-1].End
		}
	}
	return Event{}, false
}

// writeInDoubt reports whether the plan fails if a client gets no answer to a write like that of an event. It may then give up,
// or repeat the write in the same session or in a new one.
func (g *guesser) writeInDoubt(e Event) bool {
	var faults []fault.Clause
	for _, class := range e.Writes {
		faults = append(faults, atWrite(fault.Reset, fault.OnReplying, class), atWrite(fault.Expire, fault.OnRequest, class))
	}
	return g.sweep(faults)
}

// interruptedWork reports whether the plan fails if a session expires after any write, provided that one has in the failing run.
func (g *guesser) interruptedWork() bool {
	var faults []fault.Clause
	for _, row := range g.calm.requests {
		faults = append(faults, atWrite(fault.Expire, fault.OnReply, row.Class))
	}
	return slices.ContainsFunc(g.run.Mishaps, func(m caveats.Mishap) bool { return m.Fault.Kind == fault.Expire }) && g.sweep(faults)
}

// sweeps reports whether the guesses of this file apply. A recipe has simplerFault instead, whose plans lack the load and the
// peers that a service with invariants needs.
func (g *guesser) sweeps() bool {
	return g.limits != nil && (g.runsInFull() || g.limits.keep.Invariant && isCheapIfShort(g.best))
}

// sweep tries each of some faults alone, at the first late write of its class, then at the second, and so on.
func (g *guesser) sweep(faults []fault.Clause) bool {
	var all []fault.Clause
	for nth := 1; nth <= sweptWrites; nth++ {
		for _, c := range faults {
			c.At, c.Nth = g.calm.lateFrom, nth
			if c, allowed := g.asDrawn(c); allowed && len(g.lateWrites(c.Request)) >= nth {
				all = append(all, c)
			}
		}
	}
	return g.anyAlone(all, sweepRuns)
}

// findLateLoad sets the time in which sweeps aim. It has the last third of the writes that a drawn fault could hit, and begins
// with a whole second, as checkpoints do.
func (g *guesser) findLateLoad() {
	if !g.sweeps() {
		return
	}
	end := min(g.best.Duration, clock.Span(g.limits.terms.Duration))
	if until := g.limits.terms.Gate.Until; until > 0 {
		end = min(end, until)
	}
	if writes := between(g.calm.requests.Writes(), 0, end); len(writes) > 0 {
		g.calm.lateFrom, g.calm.lateUntil = clock.Span(time.Duration(writes[len(writes)*2/3]).Truncate(time.Second)), end
	}
}

// lateWrites returns the times of a class in that time. A class of reads has none.
func (g *guesser) lateWrites(class string) []clock.Span {
	if row, _ := g.calm.requests.Of(class); row.Writes {
		return between(row.Times, g.calm.lateFrom, g.calm.lateUntil)
	}
	return nil
}

// between returns the sorted times that are at or after one time, and before another.
func between(times []clock.Span, from, end clock.Span) []clock.Span {
	i, _ := slices.BinarySearch(times, from)
	j, _ := slices.BinarySearch(times, end)
	return times[i:j]
}
