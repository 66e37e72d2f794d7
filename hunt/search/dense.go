package search

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// dense is the plan of a seed with about ten times as many faults, which are short. Most of what a run costs goes to pings and to
// operations that nothing disturbs, so it costs little more; and the chance that k faults meet grows with the k-th power of their number.
// In half of the plans the operations come in crowds, and in half there are priorities as well.
// If the clients run recipes, two of three plans have only the faults of stepFaults.
func (d deck) dense(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p, key := s.Draw(seed), d.key.Of(Dense).Of(s.Name).Int(seed)
	p.Seed = by(Dense, p.Seed)
	if s.Faults.Max == 0 { // what happens there is scripted, if anything does
		return p
	}
	if key.Of("crowds").Chance(1, 2) {
		crowd(p, key.Of("crowd"))
	}
	if s.Program != nil && key.Of("steps").Chance(2, 3) {
		p.Faults = inOrder(patterns.Named(Dense, stepFaults(s, p, key.Of("steps"))))
		return p
	}
	more := fault.Draw(key.Of("faults"), denser(s.MenuFor(p), key))
	if key.Of(Priorities).Chance(1, 2) {
		more = slices.Concat(more, ranks(s.MenuFor(p), key), changePoints(s.Faults, key))
	}
	p.Faults = inOrder(append(p.Faults, patterns.Named(Dense, more)...))
	return p
}

// denser is a menu of many short faults. In two of five plans they are all stalls: what happens between the stages of one
// server has as many ways to go wrong as all that happens between servers, and is one kind among thirty.
func denser(m fault.Menu, key rng.Key) fault.Menu {
	m.Max, m.Limits = 80, nil
	shorter := rng.Pick[time.Duration](key.Of("shorter"), 2, 6, 16)
	if slices.Contains(m.Kinds, fault.Stall) && key.Of("stalls").Chance(2, 5) {
		m.Kinds, m.Max, shorter = []fault.Kind{fault.Stall}, 40, min(shorter, 6)
	}
	m.Session = max(m.Session/shorter, shortestSession) // the lengths of faults go by it
	return m
}

// shortestSession still leaves a range of lengths to draw from.
const shortestSession = 100 * time.Millisecond

// crowd moves the operations of each stretch of time into its first hundredth, in their order. Those of different
// clients then overlap, and a fault that begins near one meets many. Those behind the faults stay: they look at what has settled.
func crowd(p *scenarios.Plan, key rng.Key) {
	stretch := clock.Span(500 * time.Millisecond << key.Below(4))
	for i, op := range p.Ops {
		if within := op.At % stretch; op.At < p.Duration {
			p.Ops[i].At += clock.Span((time.Duration(within) / 100).Truncate(time.Millisecond)) - within
		}
	}
}
