package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/internal/zookeeper/races"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// SecondPlan returns the plan of the run that a seed adds for races or a long outage, or nil.
func (moduleMethods) SecondPlan(s *Scenario, seed Seed) *Plan {
	if len(seed.Branches) > 0 || !s.Production {
		return nil
	}
	p := s.drawForZooKeeperClients(seed.Root, (*patterns.System).DrawSecond)
	if p == nil || !slices.ContainsFunc(p.Faults, patterns.NeedsSecondRun) {
		return nil
	}
	return p
}

// admitRaces refuses a fault that needs decoded requests in a world that has none.
func (s *Scenario) admitRaces(c fault.Clause) error {
	switch {
	case (c.Kind == fault.QuietEnd || c.UntilTakeover) && !s.systemKind().guestClients:
		return fmt.Errorf("%s: that needs guests as clients, and scenario %s has none", c, s.Name)
	case races.Needed(c) && s.service().Decode == nil:
		return fmt.Errorf("%s: that needs clients of ZooKeeper, and scenario %s has none", c, s.Name)
	}
	return nil
}

// ReactionPlan returns a plan with only the lost reactions of another, for twice as long. It returns nil if that has none.
func (moduleMethods) ReactionPlan(first *Plan) *Plan {
	faults, duration := patterns.OnlyReactions(first.Faults, first.Duration)
	if faults == nil {
		return nil
	}
	p := *first
	p.Faults, p.Lasting, p.Duration = faults, nil, duration
	return &p
}
