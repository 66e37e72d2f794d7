package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

func confirmAccepted(r *Runner, m made) (x trial.Result, err error) {
	x = m.Result
	x.Outcome, err = r.ConfirmDefects(m.Trial, x.Outcome, m.Accepted)
	return x, err
}

// ConfirmDefects returns the outcome of a trial without those of some names that a replay with call sites does not confirm.
// The user's own code can send the same requests as a recipe, and an accepted name must not hide that.
func (r *Runner) ConfirmDefects(t trial.Trial, out *outcome.Outcome, names []string) (_ *outcome.Outcome, err error) {
	var replay *outcome.Outcome
	for _, f := range out.Findings() {
		if !defects.NeedsCallSites(f) || !slices.Contains(names, f.Defect) || t.Plan == nil {
			continue
		}
		if replay == nil {
			sites := trial.History | trial.CallSites | trial.ProcessSites.If(out.Calls > 0)
			if replay, err = r.Outcome(trial.Trial{Purpose: trial.Defect, Of: t.Of, Source: trial.Source{Plan: t.Plan}, Keep: sites}); err != nil {
				return nil, err
			}
		}
		// On the stock Go runtime a replay may go another way. It then refutes nothing.
		again, _ := replay.Find(f.Signature)
		if (out.Exact || again.Defect == f.Defect) && !defects.Confirmed(replay.History, again) {
			out = judge.WithoutDefect(out, f)
		}
	}
	return out, nil
}
