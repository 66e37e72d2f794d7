package campaign

import (
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// checkSetup returns the set-up error that a run shows, which ends the hunt. A mistaken call or load does not disprove what
// another run has found, so after a finding it is only a warning.
func (h *hunt) checkSetup(j job, o *outcome.Outcome) error {
	name := j.scenario.Name
	onlyLoad := o.FailedLoad != nil && !o.DiedAtStart
	if onlyLoad && slices.Contains(h.loadsChecked, name) {
		return nil
	}
	if onlyLoad {
		h.loadsChecked = append(h.loadsChecked, name)
	}
	q := h.request(j.scenario, j.seed)
	if j.plan != nil && (o.DiedAtStart || o.NothingReadBack || onlyLoad) {
		q.Plan = j.plan.Compact()
	}
	err := h.Pool.CheckSetup(q, o)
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

// standsBesideMistakes reports whether a finding is known not to come from a call that hides errors.
func standsBesideMistakes(f Found) bool {
	log := f.Outcome.History
	return f.Finding.Rule == string(history.Crashed) || log != nil && log.End != nil && log.End.LossConfirmed
}
