package lab

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// controlReturns asks whether a program that has returned at an error returns without faults too.
func controlReturns(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Saved != nil || !judge.HasQuitter(out) {
		return m.Result, nil
	}
	plan, err := r.withoutFaults(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	control, err := r.Run(m.Of.Trial(trial.Habits, plan, trial.Observation|trial.Sample))
	if err == nil {
		judge.ExcuseFinishers(out, control.Observed.Finishes)
		m.noteFailure(plan, control.Outcome)
	}
	return m.Result, err
}
