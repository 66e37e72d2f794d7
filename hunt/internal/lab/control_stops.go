package lab

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// controlStops asks whether a failure remains when the run stops no client before the others.
func controlStops(r *Runner, m made) (trial.Result, error) {
	out, isWhole := m.Result.Outcome, m.Saved == nil && m.Until == 0 && m.Look == nil
	if out == nil || !isWhole || !judge.FollowsEarlyStop(out) {
		return m.Result, nil
	}
	plan, err := r.planOf(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	plan.KeepRunning = true
	control, err := r.Outcome(m.Of.Trial(trial.Control, plan, 0))
	if err == nil {
		judge.Review(out, judge.Controls{AllRunning: control})
		m.noteFailure(plan, control)
	}
	return m.Result, err
}
