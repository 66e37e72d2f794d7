package worker

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// drawn answers a request that has a try to draw.
func (q controlRequest) drawn(s *scenarios.Scenario) answer {
	outline := scenarios.Outline(s, *q.Planned.Draw)
	if !outline.Exists {
		return answer{}
	}
	p, err := trial.Source{Try: q.Planned.Draw, Seed: q.Seed, Bugs: q.Bugs, Schedule: q.Schedule}.Draw(s)
	if err != nil {
		return answer{Error: err.Error()}
	}
	return answer{Result: trial.Result{Planning: trial.Planning{Outline: outline, Drawn: p.Compact()}}}
}

// addFurtherPlans fills Answer.SecondPlan and Answer.PropertyPlans, for a program that makes the runs of a seed itself.
func (r *servedRun) addFurtherPlans(a *Answer) {
	q, first := r.request, planner.Try{Run: planner.Run{Seed: r.request.Seed.Root}}
	if len(q.Seed.Branches) > 0 || !q.SecondPlan && !q.Sample || !r.scenario.HasGuests() {
		return
	}
	always, tries := planner.Following(first, patterns.Observation{}), planner.Following(first, r.observed)
	if !q.SecondPlan { // this may be a further run, which leads to more
		i := slices.IndexFunc(tries, func(t planner.Try) bool { return bytes.Equal(r.planLike(t), q.Plan) })
		if q.Plan == nil || i < 0 {
			return
		}
		tries = planner.Following(tries[i], r.observed)
	}
	for _, t := range tries {
		switch p := r.planLike(t); {
		case p == nil:
		case a.SecondPlan == nil && slices.Contains(always, t):
			a.SecondPlan = p
		default:
			a.PropertyPlans = append(a.PropertyPlans, p)
		}
	}
}

// planLike returns the plan of a try with the bugs and the schedule of this run, or nil.
func (r *servedRun) planLike(t planner.Try) json.RawMessage {
	p, _ := scenarios.PlanOf(r.scenario, t, nil, nil) // without a plan, there is nothing to offer
	if p == nil {
		return nil
	}
	p.Bugs, p.Schedule = r.plan.Bugs, r.plan.Schedule
	return p.Compact()
}
