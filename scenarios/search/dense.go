package search

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// dense is the plan of a seed with about ten times as many faults, which are short. Most of what a run costs goes to pings and to
// operations that nothing disturbs, so it costs little more; and the chance that k faults meet grows with the k-th power of their number.
// In half of the plans the operations come in crowds, and in half there are priorities as well.
func (d deck) dense(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p, key := s.Draw(seed), d.key.Of(Dense).Of(s.Name).Int(seed)
	p.Seed = by(Dense, p.Seed)
	if key.Of("crowds").Chance(1, 2) {
		crowd(p, key.Of("crowd"))
	}
	if s.Faults.Max == 0 {
		return p
	}
	m := s.MenuFor(p)
	m.Max, m.Limits = denseFaults, nil
	m.Session /= rng.Pick[time.Duration](key.Of("shorter"), 2, 6, 16) // which the lengths of faults go by
	m.Session = max(m.Session, shortestSession)
	p.Faults = append(p.Faults, fault.Draw(key.Of("faults"), m)...)
	if key.Of(Priorities).Chance(1, 2) {
		p.Faults = slices.Concat(p.Faults, ranks(s.Faults, key), changePoints(s.Faults, key))
	}
	p.Faults = inOrder(p.Faults)
	return p
}

const (
	denseFaults     = 80                     // at most
	shortestSession = 100 * time.Millisecond // by which there is still a range of lengths to draw from
)

// crowd moves the operations of each stretch of time into its first hundredth, in their order. Those of different
// clients then overlap, and a fault that begins near one meets many.
func crowd(p *scenarios.Plan, key rng.Key) {
	stretch := clock.Span(500 * time.Millisecond << key.Below(4))
	for i := range p.Ops {
		within := p.Ops[i].At % stretch
		p.Ops[i].At += clock.Span((time.Duration(within) / 100).Truncate(time.Millisecond)) - within
	}
}
