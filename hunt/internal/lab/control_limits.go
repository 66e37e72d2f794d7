package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Many programs reach a limit of the simulator in every run and do not need what it denies them, as one that fails to
// open a socket for metrics. Such a limit must not hide their bugs. So a failure that a limit can explain is compared
// with control runs, which have no faults.

// limitControls is how many are tried. They differ in timing, because a race can also show without any fault.
const limitControls = 2

func controlLimits(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Saved != nil || !judge.MayClear(out) {
		return m.Result, nil
	}
	plan, err := r.withoutFaults(m.Trial)
	for i := 0; i < limitControls && plan != nil && err == nil && judge.MayClear(out); i++ {
		plan.Noise[0].Key++
		var control *outcome.Outcome
		if control, err = r.Outcome(m.Of.Trial(trial.Control, plan, 0)); err == nil {
			judge.Review(out, judge.Controls{WithoutFaults: control})
		}
	}
	return m.Result, err
}

// CheckSetup returns a *history.SetupError if the outcome of a trial shows a mistake in how a program is run. If a
// fault can explain it too, a run without the faults decides.
func (r *Runner) CheckSetup(t trial.Trial, o *outcome.Outcome) error {
	if o.Setup != nil {
		return o.Setup
	}
	if !o.DiedAtStart && !o.NothingReadBack && o.FailedLoad == nil {
		return nil
	}
	plan, err := r.withoutFaults(t)
	if err != nil || plan == nil {
		return err
	}
	control, err := r.Outcome(t.Of.Trial(trial.Control, plan, 0))
	if err != nil || control.Setup == nil {
		return err
	}
	return control.Setup
}

// TryToLoseData runs a plan of a ready workload, and then erases its servers. It returns the warnings about a test that
// does not notice.
func (r *Runner) TryToLoseData(t trial.Trial) ([]history.Warning, error) {
	t.Purpose, t.Mode = trial.Erase, trial.EraseData
	out, err := r.Outcome(t)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(out.Warnings, func(w history.Warning) bool {
		return w.Kind != history.CannotShowLoss && !w.Same(warnings.LossUnproven)
	}), nil
}
