package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
)

// CalmPlan returns the plan of the run that shows when a test's load ends, or nil if the seed has none. The load of servers
// comes from a workload, which lasts as long as the faults do.
func (moduleMethods) CalmPlan(s *Scenario, seed Seed) *Plan {
	if len(seed.Branches) > 0 || s.service().hasServingRole() {
		return nil
	}
	var due bool
	p := s.draw(seed.Root, Engine, func(system *patterns.System, seed uint64) (calm patterns.Drawn) {
		calm, due = system.DrawCalm(seed)
		return calm
	})
	if !due {
		return nil
	}
	return p
}

// LatePlans returns the plans that aim at the end of the load, if a run was the calm one of its seed.
func (m moduleMethods) LatePlans(s *Scenario, seed Seed, ran *Plan, log *history.Log) (all []*Plan) {
	calm := ran.Duration >= patterns.CalmDuration(s.Duration) && !slices.ContainsFunc(ran.Faults, patterns.IsDrawn)
	if !calm || m.CalmPlan(s, seed) == nil || s.leavesAfterUsualFaults(log) {
		return nil
	}
	for _, draw := range patterns.LateDraws(private.Of(log).LastWrites, s.Duration) {
		p := s.draw(seed.Root, Engine, draw)
		if slices.ContainsFunc(p.Faults, patterns.IsLate) {
			all = append(all, p)
		}
	}
	return all
}

// leavesAfterUsualFaults reports whether a program ended by itself after the usual duration. It may count on that being the end
// of the faults, and leave too little time to recover from a later one.
func (s *Scenario) leavesAfterUsualFaults(calm *history.Log) bool {
	return slices.ContainsFunc(calm.Facts, func(f history.Fact) bool {
		at := clock.Span(f.At.Sub(private.Of(calm).FaultsFrom))
		return f.Kind == history.Returned && clock.Span(s.Duration) < at && at <= patterns.CalmDuration(s.Duration)
	})
}
