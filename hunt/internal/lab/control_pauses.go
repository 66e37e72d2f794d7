package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
)

// controlPauses asks whether an overlap needs pauses that the test has not asked for. Only the runs of seeds are asked, so a
// saved plan keeps its finding. Another finding that needs the pauses may be the harm of the overlap, which then stands.
func controlPauses(r *Runner, m made) (trial.Result, error) {
	out, s := m.Result.Outcome, m.Of.Scenario
	if out == nil || s == nil || m.Purpose != trial.Search {
		return m.Result, nil
	}
	overlaps, others := openFindings(out, m.Accepted)
	if len(overlaps) == 0 || s.Expected != nil && slices.ContainsFunc(overlaps, s.Expected) {
		return m.Result, nil
	}
	plan, err := r.planOf(m.Trial)
	if err != nil || plan == nil || !scenarios.RemoveUnaskedPauses(s, plan) {
		return m.Result, err
	}
	control, err := r.Outcome(m.Of.Trial(trial.Control, plan, 0))
	if err != nil || control.Verdict == outcome.Unknown {
		return m.Result, err
	}
	if left, unrelated := openFindings(control, m.Accepted); len(left) == 0 && slices.Equal(unrelated, others) {
		judge.NotePausedOverlaps(out)
	}
	return m.Result, nil
}

// openFindings returns the overlaps without a lost update that are not accepted, and the sorted signatures of the other findings.
func openFindings(out *outcome.Outcome, accepted []string) (overlaps []outcome.Finding, others []string) {
	for _, f := range out.Findings() {
		switch {
		case verdict.Accepts(accepted, f):
		case judge.IsBareOverlap(f):
			overlaps = append(overlaps, f)
		default:
			others = append(others, f.Signature)
		}
	}
	sorting.Values(others)
	return overlaps, others
}
