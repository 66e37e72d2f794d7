package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// A user's servers can be clients of a ZooKeeper beside them. The faults of their cluster then lose its replies only by chance,
// so that removing any of them ends the failure. Such servers write mostly when one of them leaves or returns.

const (
	// mostRestarts is how many servers a guess restarts to cause a write.
	mostRestarts = 2
	// lastWrites is how many of the resulting writes are tried. A later write often repairs what the loss of an earlier one did.
	lastWrites = 3
)

// lostReplyOfServer reports whether the plan fails with the last reply that a server has lost, and the restarts before that.
func (g *guesser) lostReplyOfServer() bool {
	if g.limits == nil || g.best.AimsAtZooKeeper || !g.limits.terms.DrawsAtEnsemble {
		return false
	}
	for _, m := range slices.Backward(g.run.Mishaps) {
		if m.Client < 0 && m.Fault.On == fault.OnReplying {
			return g.loseAfterRestarts(m)
		}
	}
	return false
}

func (g *guesser) loseAfterRestarts(m caveats.Mishap) bool {
	loss, allowed := g.asDrawn(m.Fault)
	if !allowed {
		return false
	}
	with := func(faults ...fault.Clause) bool {
		return g.try(func(p *scenarios.Plan) { p.Faults, p.AimsAtZooKeeper = faults, true })
	}
	restarts := g.restartsBefore(m.At)
	if with(restarts...) {
		return true
	}
	row, _ := g.requestsOf(g.passed).Of(loss.Request)
	for _, at := range slices.Backward(row.Times[max(0, len(row.Times)-lastWrites):]) {
		loss.At, loss.Request = at, row.Class
		if with(append(slices.Clone(restarts), loss)...) {
			return true
		}
	}
	return false
}

// restartsBefore returns the last restarts of different servers of the user. Each names its server and its time, because groups and
// triggers are those of the ensemble in a plan that aims at that.
func (g *guesser) restartsBefore(end clock.Span) []fault.Clause {
	restarts := []fault.Clause{}
	for _, f := range slices.Backward(g.fired) {
		c := g.planned[f.Index]
		if f.Begin > end || !patterns.IsDrawn(c) || !slices.Contains(patterns.CrashKinds, c.Kind) {
			continue
		}
		for _, server := range f.Servers {
			who, at := fault.Server(server), wholeMillis(f.Begin)
			again := slices.ContainsFunc(restarts, func(r fault.Clause) bool { return r.Who == who })
			if server > g.limits.terms.Ensemble && !again && len(restarts) < mostRestarts {
				restarts = slices.Insert(restarts, 0, fault.Clause{Kind: c.Kind, Who: who, At: at, For: c.For, Pattern: c.Pattern})
			}
		}
	}
	for i := range restarts { // under the other faults, one server was often not back yet when the next one left
		restarts[i].At = restarts[0].At
	}
	return restarts
}
