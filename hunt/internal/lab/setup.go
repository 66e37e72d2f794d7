package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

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
