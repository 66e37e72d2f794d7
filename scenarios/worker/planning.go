package worker

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/planner"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type requestPrivate = private.Field[planned]

// planned is set in the requests that follow from the planner.
type planned struct {
	Purpose planner.Purpose `json:"purpose,omitempty"`
	// Draw asks only for the plan and the outline of a try.
	Draw *planner.Try `json:"draw,omitempty"`
	// BeforeHunt says that a hunt will follow on the same worker, whose audits then cover this run too.
	BeforeHunt bool `json:"-"`
	// Clues and Timetable ask for those parts of the answer, by which shrinking plans its runs.
	Clues     bool `json:"clues,omitempty"`
	Timetable bool `json:"timetable,omitempty"`
}

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type answerPrivate = private.Field[planning]

// planning is what the planner learns from an answer.
type planning struct {
	Observed patterns.Observation `json:"observed,omitzero"`
	Outline  planner.Outline      `json:"outline,omitzero"`
	Drawn    json.RawMessage      `json:"drawn,omitempty"`

	Timetable caveats.Timetable `json:"timetable,omitempty"`
	// Unshared says why the plan leaves the start of real processes out of any snapshot.
	Unshared string `json:"unshared,omitempty"`
}

// DrawTry is Request.Draw for a try. It returns nil if there is no such run.
func (planned) DrawTry(q Request, s *scenarios.Scenario, t planner.Try) (*scenarios.Plan, error) {
	var branches []scenarios.Branch
	if !t.OfRoot {
		branches = q.Seed.Branches
	}
	p, err := private.Of(s).PlanOf(s, t, branches, q.Bugs)
	if p != nil && s.HasInProcessGuests() {
		p.Schedule = q.Schedule
	}
	return p, err
}

// DrawInWorker is DrawTry for a plan that this process cannot draw.
func (planned) DrawInWorker(q Request, pool *Pool, t planner.Try) (*scenarios.Plan, planner.Outline, error) {
	private.Of(&q).Draw, q.History, q.Until = &t, true, 1
	a, _, err := pool.runOnce(q, false)
	drawn := *private.Of(&a)
	if err == nil && a.Outcome != nil && t.Pattern == "" { // a test that is built with an earlier release has begun the run instead
		drawn = planning{Drawn: a.Outcome.Plan, Outline: planner.Outline{Exists: true}}
	}
	if err != nil || !drawn.Outline.Exists {
		return nil, planner.Outline{}, err
	}
	p, err := scenarios.ParsePlan(drawn.Drawn)
	return p, drawn.Outline, err
}

// drawn answers a request that has a try to draw.
func (q controlRequest) drawn(s *scenarios.Scenario) answer {
	outline := private.Of(s).Outline(s, *q.Planned.Draw)
	if !outline.Exists {
		return answer{}
	}
	p, err := q.Planned.DrawTry(q.Request, s, *q.Planned.Draw)
	if err != nil {
		return answer{Error: err.Error()}
	}
	return answer{Planning: planning{Outline: outline, Drawn: p.Compact()}}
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
	p, _ := private.Of(r.scenario).PlanOf(r.scenario, t, nil, nil) // without a plan, there is nothing to offer
	if p == nil {
		return nil
	}
	p.Bugs, p.Schedule = r.plan.Bugs, r.plan.Schedule
	return p.Compact()
}
