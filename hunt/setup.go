package hunt

import (
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// checkSetup returns the set-up error that a run shows, which ends the hunt. A mistaken call or load does not disprove what
// another run has found, so after a finding it is only a warning.
func (h *hunt) checkSetup(j job, run judgedRun) error {
	name, o := j.first.Of.Name, run.Outcome
	if err := h.blameCalls(name, o); err != nil {
		return err
	}
	onlyLoad := o.FailedLoad != nil && !o.DiedAtStart
	if onlyLoad && slices.Contains(h.loadsChecked, name) {
		return nil
	}
	if onlyLoad {
		h.loadsChecked = append(h.loadsChecked, name)
	}
	t := h.trialOf(j.first.Of, j.seed)
	if run.Plan != nil && (o.DiedAtStart || o.NothingReadBack || onlyLoad) {
		t.Plan = run.Plan.Compact()
	}
	err := h.runner.CheckSetup(t, o)
	var e *history.SetupError
	if !errors.As(err, &e) || !slices.ContainsFunc(h.seen, h.unexpected) {
		return err
	}
	if !onlyLoad && (e.Kind != history.ImpossibleAck || !slices.ContainsFunc(h.seen, standsBesideMistakes)) {
		return err
	}
	h.summary.warn(name, history.Warning{
		Kind: history.ErrorMayBeHidden, Subject: string(e.Kind), Message: "in seed " + j.seed.String() + ", " + e.What(),
		Remedy: "run that seed to see the call, and correct it",
	})
	return nil
}

// blameCalls returns a set-up error in place of the first finding that would fail the hunt, if the workload's calls can cause
// one on a correct server. A hunt that passes, or that expects or accepts the finding, gets only the warning.
func (h *hunt) blameCalls(scenario string, o *outcome.Outcome) error {
	i := slices.IndexFunc(o.Warnings, func(w history.Warning) bool { return w.Kind == warnings.CallsMisfit })
	if i < 0 || h.Wanted != "" || slices.ContainsFunc(h.seen, h.unexpected) {
		return nil
	}
	failing := slices.DeleteFunc(o.Findings(), func(f outcome.Finding) bool {
		return !h.reports(scenario, f) || slices.Contains(h.Expected[scenario], f.Rule)
	})
	crashed := func(f outcome.Finding) bool { return f.Rule == string(history.Crashed) }
	if len(failing) == 0 || slices.ContainsFunc(failing, crashed) {
		return nil
	}
	return &history.SetupError{
		Kind: history.CallsDoNotFit, Process: "the workload", Notes: []string{o.Warnings[i].Remedy},
		Cause: "breaks " + failing[0].Rule + ", which its calls can do on a correct server: " + o.Warnings[i].Message,
	}
}

// standsBesideMistakes reports whether a finding is known not to come from a call that hides errors.
func standsBesideMistakes(f Found) bool {
	log := f.Outcome.History
	return f.Finding.Rule == string(history.Crashed) || log != nil && log.End != nil && log.End.LossConfirmed
}
