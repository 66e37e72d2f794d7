package verdict

import "slices"

// GoTest has every rule by which the verdict of a Go test differs from that of a command. It passes although seeds
// are left at its timeout, or a built-in checker examined nothing. Faults that never fired are left to its warnings.
type GoTest struct {
	Checkers []string // that the test has added
	// Expect, if set, is the only question of the hunt: it passes if a finding matches, unless a property has thrown.
	Expect Pattern
	// OutOfTime says that the test's timeout has ended the seeds. That may cost most of them, but must leave more than a few.
	OutOfTime bool
}

// fewRuns is the number of runs below which a checker may have examined nothing by chance.
const fewRuns = 20

// Decide returns the verdict on the results of a hunt. The last is that of the hunt as a whole.
func (t GoTest) Decide(results []Result) Verdict {
	whole := results[len(results)-1]
	if t.Expect != "" {
		return Decide(t.expecting(whole))
	}
	excused := slices.Clone(results)
	for i := range excused {
		excused[i].Missing, excused[i].Hollow = 0, nil
	}
	if t.OutOfTime && whole.Runs < fewRuns && whole.Missing > uint64(whole.Runs) {
		excused[len(excused)-1].Missing = whole.Missing
	}
	for _, gap := range t.Gaps(results) {
		excused = append(excused, Result{Hollow: []string{gap.String()}})
	}
	return Decide(excused...)
}

func (t GoTest) expecting(whole Result) Result {
	r := Result{Runs: whole.Runs, Lost: whole.Lost, Expected: []string{string(t.Expect)}}
	for _, f := range whole.Findings {
		if t.Expect.Selects(f) {
			r.Violated = append(r.Violated, string(t.Expect))
		} else if t.Expect.Decides(f) {
			r.Violated = append(r.Violated, f.Rule)
		}
	}
	return r
}

// Gaps returns those that keep the test from passing.
func (t GoTest) Gaps(results []Result) []Gap {
	whole := results[len(results)-1]
	return slices.DeleteFunc(whole.Gaps(t.Checkers...), func(g Gap) bool {
		if g.Kind == IdleChecker {
			return whole.Runs < fewRuns || !slices.Contains(t.Checkers, g.Subject)
		}
		return g.Kind == UnfiredFault
	})
}
