package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

func isServerStep(f *history.Fact) bool {
	return f.Service != nil && f.Service.Kind == history.ServerStep
}

// hasServerSteps reports whether the servers were observed from outside, as Apache's are.
func hasServerSteps(log *history.Log) bool {
	return slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return isServerStep(&f) })
}

// aboutObservedServers reports whether the evidence is what such servers did or logged.
func (n *narrator) aboutObservedServers() bool {
	logged := func(op history.Op) bool { return op.Client < 0 && n.evidence[op.Call] }
	return hasServerSteps(n.log) && (n.servers || slices.ContainsFunc(n.log.Ops, logged))
}

// serverSteps returns the crashes, elections and synchronizations since the last step before the first fault. They replace the
// requests of clients.
func (n *narrator) serverSteps() (events []event) {
	var from uint64
	for i := 0; i < len(n.log.Facts) && n.log.Facts[i].Kind != history.FaultOn; i++ {
		if f := &n.log.Facts[i]; isServerStep(f) {
			from = f.Seq
		}
	}
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		tells := isServerStep(f) || f.Kind == history.Established || f.Kind == history.Stopped && f.Cause == history.Exited
		if n.evidence[f.Seq] || tells && from <= f.Seq && f.Seq <= n.to {
			events = append(events, n.factEvent(f, context))
		}
	}
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Source == history.FromSimulator && op.Call <= n.to {
			events = append(events, n.logLine(op))
		}
	}
	sorting.Stable(events, comparePositions)
	for i := max(0, len(events)-briefSteps); i < len(events); i++ { // the last ones come before further faults
		events[i].rank = min(events[i].rank, major)
	}
	evident := slices.DeleteFunc(n.ops(), func(e event) bool { return !e.Contradiction })
	return slices.Concat(n.faults(), events, evident, n.diskContext())
}
