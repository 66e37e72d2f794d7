package worker

import (
	"encoding/json"
	"slices"

	"github.com/zoobreak/zoobreak/history"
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
// Evidence is nil unless the run is complete.
func (q Request) propertyPlans(s *scenarios.Scenario, ran *scenarios.Plan, o *outcome.Outcome, evidence *history.Log) (all []json.RawMessage) {
	deadlines := declared.HasProperty(o.Recipes, recorded.Within)
	var plans []*scenarios.Plan
	switch {
	case !deadlines && !declared.HasProperty(o.Recipes, recorded.Eventually):
	case q.SecondPlan:
		plans = []*scenarios.Plan{private.Of(s).ReactionPlan(ran), private.Of(s).CalmPlan(s, q.Seed)}
		// Faults and their recovery cover nearly all the time in which a test has load, so a deadline's clock might never start.
		if deadlines && q.Seed.Root%faultFreeEvery == 1 && len(ran.Faults) > 0 {
			p := *ran
			p.Faults, p.Lasting = p.Faults[:0], nil
			plans = slices.Insert(plans, 0, &p)
		}
	case q.Sample && evidence != nil: // a further run of a hunt's seed, which may be the calm one
		plans = private.Of(s).LatePlans(s, q.Seed, ran, evidence)
	}
	for _, p := range plans {
		if p != nil {
			p.Bugs, p.Schedule = ran.Bugs, ran.Schedule
			all = append(all, p.Compact())
		}
	}
	return all
}
