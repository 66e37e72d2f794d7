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
	control, err := r.Outcome(trial.Trial{Purpose: trial.Control, Of: m.Of, Source: m.Source, Mode: trial.KeepRunning})
	if err == nil {
		judge.Review(out, judge.Controls{AllRunning: control})
	}
	return m.Result, err
}
