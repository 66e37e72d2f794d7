package reports

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

const backgroundCrashRule = "background-crash"

// withUnprintedCrash gives a step to the crash of a thread or a task that has printed nothing. Its finding cites the last
// fact before it, only to end the timeline there, so that fact must not be marked as the violation.
func (n *narrator) withUnprintedCrash(events []event, f Finding) []event {
	i := slices.IndexFunc(events, func(e event) bool { return e.Contradiction && e.op == nil && n.factOf(e) != nil })
	if f.Finding.Rule != backgroundCrashRule || i < 0 || n.log.End == nil {
		return events
	}
	cited := events[i]
	for _, c := range crashesAfter(n.log, cited) {
		events[i].Contradiction, events[i].rank = false, context
		step := processStep(c.Client, c.At, "fails in the background: "+name(cmp.Or(c.Failure.Exception, c.Failure.Exit)))
		step.Contradiction = true
		events = append(events, event{Step: step, rank: proof, pos: max(cited.pos, n.positionBeforeInstant(c.At)), between: true})
	}
	return events
}

// crashesAfter returns the crashes between an event and the next fact.
func crashesAfter(log *history.Log, e event) []recorded.BackgroundCrash {
	all := slices.Clone(log.End.BackgroundCrashes)
	for _, c := range log.End.ProvokedCrashes {
		all = append(all, c.BackgroundCrash)
	}
	next := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Seq > e.pos })
	return slices.DeleteFunc(all, func(c recorded.BackgroundCrash) bool {
		return c.At < e.At || next >= 0 && c.At >= log.Facts[next].At
	})
}
