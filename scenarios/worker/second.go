package worker

import (
	"encoding/json"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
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

// faultFreePlan returns the value of Answer.FaultFreePlan. Faults and their recovery cover nearly all the time in which a
// test has load, so without this run the clock of a deadline might never start.
func (q Request) faultFreePlan(first *scenarios.Plan, o *outcome.Outcome) json.RawMessage {
	hasTurn := q.SecondPlan && q.Seed.Root%faultFreeEvery == 1
	if !hasTurn || len(first.Faults) == 0 || !declared.HasDeadlines(o.Recipes) {
		return nil
	}
	p := *first
	p.Faults, p.Lasting = p.Faults[:0], nil
	return p.Compact()
}
