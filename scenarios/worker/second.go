package worker

import (
	"encoding/json"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
)

// secondPlan returns the value of Answer.SecondPlan. Only its worker can draw the plans of a Go test.
func (q Request) secondPlan(s *scenarios.Scenario, first *scenarios.Plan) json.RawMessage {
	if !q.SecondPlan {
		return nil
	}
	p := private.Of(s).SecondPlan(s, q.Seed)
	if p == nil {
		return nil
	}
	p.Bugs, p.Schedule = first.Bugs, first.Schedule
	return p.Compact()
}

// faultFreeEvery is how many seeds share one run without faults.
const faultFreeEvery = 5

// propertyPlans returns the value of Answer.PropertyPlans. Only a run shows whether the programs state any properties.
func (q Request) propertyPlans(s *scenarios.Scenario, first *scenarios.Plan, o *outcome.Outcome) (all []json.RawMessage) {
	deadlines := declared.HasProperty(o.Recipes, recorded.Within)
	if !q.SecondPlan || !deadlines && !declared.HasProperty(o.Recipes, recorded.Eventually) {
		return nil
	}
	// Faults and their recovery cover nearly all the time in which a test has load, so a deadline's clock might never start.
	if deadlines && q.Seed.Root%faultFreeEvery == 1 && len(first.Faults) > 0 {
		p := *first
		p.Faults, p.Lasting = p.Faults[:0], nil
		all = append(all, p.Compact())
	}
	if p := private.Of(s).ReactionPlan(first); p != nil {
		all = append(all, p.Compact())
	}
	return all
}
