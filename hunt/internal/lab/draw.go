package lab

import (
	"errors"

	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// Outline describes the plan of a trial's try, which may not exist.
func (r *Runner) Outline(t trial.Trial) (planner.Outline, error) {
	if t.Of.OfTest {
		drawn, err := r.drawInWorker(t)
		return drawn.Outline, err
	}
	r.drawing.Lock()
	defer r.drawing.Unlock()
	return scenarios.Outline(t.Of.Scenario, *t.Try), nil
}

// Draw returns the plan of a trial's try, which must exist. A branch takes a run, and only a worker runs Go guests.
func (r *Runner) Draw(t trial.Trial) (*scenarios.Plan, error) {
	if t.Of.OfTest || len(t.Seed.Branches) > 0 && t.Of.InProcess {
		drawn, err := r.drawInWorker(t)
		if err != nil {
			return nil, err
		}
		return scenarios.ParsePlan(drawn.Drawn)
	}
	r.drawing.Lock()
	defer r.drawing.Unlock()
	p, err := t.Source.Draw(t.Of.Scenario)
	if err != nil {
		return nil, &trial.RefusedError{Why: err.Error()}
	}
	return p, nil
}

// drawInWorker asks a second worker if the first is lost. Taking that for a seed without the run could hide a failure.
func (r *Runner) drawInWorker(t trial.Trial) (trial.Planning, error) {
	t.Purpose, t.Fresh = trial.Draw, false
	x, err := r.Run(t)
	if err == nil && x.Lost {
		x, err = r.Run(t)
	}
	if err == nil && x.Lost {
		err = errors.New("the worker of " + t.Of.Name + " ended before it had drawn a plan")
	}
	return x.Planning, err
}

// withoutFaults returns the plan of a trial without its faults, or nil if the worker that was to draw it crashed.
func (r *Runner) withoutFaults(t trial.Trial) (*scenarios.Plan, error) {
	p, err := r.planOf(t)
	if err != nil || p == nil {
		return nil, err
	}
	return trial.WithoutFaults(p), nil
}

// planOf returns a copy of the plan of a trial, or nil if its worker is lost before it has drawn one.
func (r *Runner) planOf(t trial.Trial) (*scenarios.Plan, error) {
	if t.Plan == nil {
		drawn, err := r.Outcome(trial.Trial{Purpose: trial.Control, Of: t.Of, Source: t.Source, Keep: trial.History, Until: 1})
		if err != nil || drawn.Plan == nil {
			return nil, err
		}
		t.Plan = drawn.Plan
	}
	return scenarios.ParsePlan(t.Plan)
}
