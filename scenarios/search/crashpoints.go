package search

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Reached is how often a guest server came to one kind of crash point, before the faults were over.
type Reached struct {
	Server int
	Event  string // such as fault.OnDiskCall
	Count  int
}

// maxSyncPoints bounds the synchronization points of one server in a sweep. There are far more of them than disk calls
// and network writes, which they would crowd out.
const maxSyncPoints = 200

// crashPoints returns a fault for each crash point that was reached, without its kind and length.
func crashPoints(reached []Reached) (all []fault.Clause) {
	for _, r := range reached {
		n := r.Count
		if r.Event == fault.OnSyncPoint {
			n = min(n, maxSyncPoints)
		}
		for i := range n {
			all = append(all, fault.Clause{Who: fault.It(), On: r.Event, Of: fault.Server(r.Server), Nth: 1 + i*r.Count/n})
		}
	}
	return all
}

// crashAt returns the plan with one more fault: a power loss at a crash point, or a goroutine held at a synchronization
// point. A power loss can leave whatever a kill leaves.
func crashAt(s *scenarios.Scenario, p *scenarios.Plan, c fault.Clause, key rng.Key) *scenarios.Plan {
	c.Kind, c.For = fault.Kill, clock.Span(key.Of("for").Between(20, 3000)*1e6)
	if kinds := crashes(s); c.On == fault.OnSyncPoint {
		c.Kind, c.Stage = fault.Stall, fault.Goroutine
	} else if len(kinds) > 0 {
		c.Kind = kinds[len(kinds)-1]
	}
	q := *p
	q.Faults = inOrder(append([]fault.Clause{c}, p.Faults...))
	return &q
}
