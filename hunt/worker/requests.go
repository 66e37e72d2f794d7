package worker

import (
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// controlRequest is a Request as it travels to a worker. That may be built from an earlier release, so the JSON stays.
type controlRequest struct {
	Request
	Control trial.Mode `json:"control,omitempty"`
	// Snapshots lets the worker make and use them. A run that defines a result has none.
	Snapshots bool    `json:"snapshots,omitempty"`
	Planned   planned `json:"planned,omitzero"`
}

// planned is the part of a request that only a hunt sets.
type planned struct {
	Purpose planner.Purpose `json:"purpose,omitempty"`
	// Draw asks only for the plan and the outline of a try.
	Draw      *planner.Try `json:"draw,omitempty"`
	Clues     bool         `json:"clues,omitempty"`
	Timetable bool         `json:"timetable,omitempty"`
}

func (q *Request) switches() map[trial.Evidence]*bool {
	return map[trial.Evidence]*bool{
		trial.History: &q.History, trial.HistoryOfFailure: &q.HistoryOfFailure, trial.Trace: &q.Trace, trial.Output: &q.Output,
		trial.CallSites: &q.CallSites, trial.ProcessSites: &q.ProcessSites, trial.Sample: &q.Sample, trial.States: &q.States,
		trial.Asked: &q.Asked, trial.Code: &q.Code, trial.CrashPoints: &q.CrashPoints, trial.SecondPlan: &q.SecondPlan,
	}
}

// TrialOf returns the trial of a request.
func TrialOf(q Request) trial.Trial {
	t := trial.Trial{Purpose: trial.Direct, Fresh: q.Fresh, Until: q.Until, Shared: q.Shared, Look: q.Look, Saved: q.Saved}
	t.Of.Name, t.Source = q.Scenario, trial.Source{Plan: q.Plan, Seed: q.Seed, Bugs: q.Bugs, Schedule: q.Schedule}
	for kind, wanted := range q.switches() {
		t.Keep |= kind.If(*wanted)
	}
	return t
}

// RequestOf returns the request of a trial.
func RequestOf(t trial.Trial) Request {
	q := Request{Scenario: t.Of.Name, Plan: t.Plan, Seed: t.Seed, Bugs: t.Bugs, Schedule: t.Schedule}
	q.Fresh, q.Until, q.Shared, q.Look, q.Saved = t.Fresh, t.Until, t.Shared, t.Look, t.Saved
	for kind, wanted := range q.switches() {
		*wanted = t.Keep.Has(kind)
	}
	return q
}

func (p *Pool) requestOf(o lab.Order) controlRequest {
	q := controlRequest{Request: RequestOf(o.Trial), Control: o.Mode, Snapshots: !o.Fresh}
	q.Loops, q.CPULimit = o.Loops, p.CPULimit
	q.Planned = planned{Draw: o.Try, Clues: o.Keep.Has(trial.Clues), Timetable: o.Keep.Has(trial.Timetable)}
	switch {
	case o.Keep.Has(trial.FullObservation):
		q.Planned.Purpose = planner.Observe
	case o.Keep.Has(trial.Observation):
		q.Planned.Purpose = planner.Search
	}
	return q
}
