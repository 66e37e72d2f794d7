package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// controlPauses asks whether an overlap needs pauses that the test has not asked for. Only the runs of seeds are asked, so a
// saved plan keeps its finding.
func controlPauses(r *Runner, m made) (trial.Result, error) {
	out, s := m.Result.Outcome, m.Of.Scenario
	if out == nil || s == nil || m.Purpose != trial.Search {
		return m.Result, nil
	}
	isOpen := func(f outcome.Finding) bool { return !verdict.Accepts(m.Accepted, f) }
	isHarm := func(f outcome.Finding) bool { return !judge.IsBareOverlap(f) || s.Expected != nil && s.Expected(f) }
	if open := slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return !isOpen(f) }); len(open) == 0 || slices.ContainsFunc(open, isHarm) {
		return m.Result, nil
	}
	plan, err := r.planOf(m.Trial)
	if err != nil || plan == nil || !scenarios.RemoveUnaskedPauses(s, plan) {
		return m.Result, err
	}
	control, err := r.Outcome(m.Of.Trial(trial.Control, plan, 0))
	if err == nil && control.Verdict != outcome.Unknown && !slices.ContainsFunc(control.Findings(), isOpen) {
		judge.NotePausedOverlaps(out)
	}
	return m.Result, err
}
