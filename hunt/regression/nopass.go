package regression

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// inconclusiveRuns counts runs by why they prove nothing.
type inconclusiveRuns struct {
	unchecked, unfired int    // a run with both causes is unchecked, because a fault would not help it
	stalled            int    // tier A could not finish them
	stall, undecided   string // the reason of the first such run
}

func (v *inconclusiveRuns) count(o *outcome.Outcome) {
	if why := scenarios.NeedsTierB(o); why != "" {
		v.stalled, v.stall = v.stalled+1, cmp.Or(v.stall, why)
	}
	armed, fired := 0, 0
	for _, f := range o.Faults {
		armed, fired = armed+f.Armed, fired+f.Fired
	}
	idle := slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Verdict == outcome.Vacuous })
	switch { // a failed run is vacuous too, if its finding is accepted
	case o.Verdict == outcome.Pass:
	case o.Verdict == outcome.Unknown:
		v.undecided = cmp.Or(v.undecided, fmt.Sprintf("seed %s: %s", o.Seed, o.Reason))
	case armed > 0 && fired == 0 && !idle:
		v.unfired++
	default:
		v.unchecked++
	}
}

// remedies returns each cause that applied, with its remedy. Each begins with a line break.
func (v inconclusiveRuns) remedies(a Advice) (text string) {
	if v.unfired > 0 {
		text += fmt.Sprintf("\nIn %s, none of the planned faults fired. %s", Runs(v.unfired), a.Unfired)
	}
	if v.unchecked > 0 {
		text += fmt.Sprintf("\nIn %s, nothing that the program did was checked. %s", Runs(v.unchecked), a.Unchecked)
	}
	return text
}

// NoVerdict words why a test that would pass has no verdict, or returns "". It knows the warnings that have been through Shown.
// A test that has shown what it expects has answered its question.
func (t *Test) NoVerdict() string {
	expects := slices.ContainsFunc(t.Scenarios, func(s *scenarios.Scenario) bool { return len(t.Expected[s.Name]) > 0 })
	if len(t.blind) == 0 || t.Expect != "" || expects {
		return ""
	}
	return t.describeBlind(t.blind[0])
}

// Refusal words why a test of which nothing can run has no verdict, whatever it expects. It returns "" if the test accepts the cause.
func (t *Test) Refusal(cause history.Warning) string {
	if len(t.Shown(reports.Warning{Warning: cause})) == 0 {
		return ""
	}
	return t.describeBlind(cause)
}

// describeBlind gives the cause, and two lines on what to change.
func (t *Test) describeBlind(w history.Warning) string {
	row, _ := warnings.Find(w.Kind)
	return printable.Sprintf("no verdict: %s\nRemedy: %s.\n", w.Message, strings.TrimSuffix(cmp.Or(w.Remedy, row.Remedy), ".")) + t.howToAccept(w)
}

func (t *Test) howToAccept(w history.Warning) string {
	return printable.Sprintf("If the test is meant to be so, "+cmp.Or(t.Advice.Accept, "accept %q")+".", w.Kind)
}

// whyUndecided is whyNoPass for seeds without a verdict, with the name that accepts its cause.
func (r *Result) whyUndecided() string {
	s, v := r.Seeds, r.Seeds.Verdict
	results := s.Results()
	gaps := results[len(results)-1].Gaps()
	if r.ofFramework {
		gaps = r.policy().Gaps(results)
	}
	if i := slices.IndexFunc(results, func(x verdict.Result) bool { return len(x.Blind) > 0 }); i >= 0 && len(gaps) == 0 && !v.Has(verdict.UndecidedRuns) {
		return r.describeBlind(results[i].Blind[0])
	}
	why := printable.Line(v.Explain(len(r.Scenarios) > 1))
	if r.ofFramework {
		why = r.whyNoPass()
	}
	switch {
	case v.Has(verdict.UndecidedRuns):
		why += "\n" + r.howToAccept(history.Warning{Kind: warnings.RunUndecided})
	case v.Has(verdict.Vacuous) && len(gaps) > 0 && gaps[0].Kind != verdict.NoRuns:
		why += "\n" + r.howToAccept(gaps[0].Warning())
	}
	return "no verdict: " + why
}

// whyNoPass words the reason of the seeds' verdict that explains the most.
func (r *Result) whyNoPass() string {
	s, v, noTime := r.Seeds, r.Seeds.Verdict, r.CutShort
	gaps := r.policy().Gaps(s.Results())
	untested := slices.ContainsFunc(gaps, func(g verdict.Gap) bool { return g.Kind == verdict.NoRuns || g.Kind == verdict.NoConclusiveRun })
	switch {
	case v.Has(verdict.StrictWarning):
		return v.Explain(false)
	case v.Has(verdict.NotViolated) && r.Expect != "" && noTime != "":
		return printable.Sprintf("%q is expected, and was not seen so far: %s", r.Expect, noTime)
	case v.Has(verdict.NotViolated) && r.Expect != "":
		return printable.Sprintf("%q is expected, and did not show in %s. If it was fixed, remove %s.", r.Expect, Extent(s.Summary), r.Advice.Expect)
	case untested && s.inconclusive.stalled > 0:
		return s.describeStalls()
	case untested && noTime != "":
		return "that proves nothing: " + noTime
	case s.Runs == 0:
		return "no run finished in time; " + r.Advice.LongerHunt
	case v.Has(verdict.UndecidedRuns):
		return "undecided: " + s.describeUndecided()
	case v.Has(verdict.CanaryMissed):
		return fmt.Sprintf("%s: %v", proveNothing(s.Runs), s.Canary)
	case v.Has(verdict.Vacuous) && s.untested.problem != "":
		return "the hunt tests nothing: " + s.untested.problem
	case v.Has(verdict.Vacuous) && len(gaps) > 0:
		return s.describeGaps(gaps, r.Advice)
	case v.Has(verdict.Incomplete) && noTime != "":
		return "too few seeds ran for a verdict: " + noTime
	}
	return v.Explain(false)
}

// describeGaps words the gaps of the first kind, with their remedy.
func (s *Seeds) describeGaps(gaps []verdict.Gap, a Advice) string {
	var subjects []string
	for _, g := range gaps {
		if g.Kind == gaps[0].Kind {
			subjects = append(subjects, g.Subject)
		}
	}
	switch faults := s.untested.blameFaults(); {
	case gaps[0].Kind == verdict.IncompleteRecipe:
		return fmt.Sprintf("%s: %s.\n%s", proveNothing(s.Runs), strings.Join(subjects, "; "), cmp.Or(faults, a.Incomplete))
	case gaps[0].Kind == verdict.IdleChecker:
		return printable.Sprintf("%s about %s, which never had anything to examine. Does it call Result.Examined?", proveNothing(s.Runs), strings.Join(subjects, ", "))
	case faults != "":
		return fmt.Sprintf("%s.\n%s", proveNothing(s.Runs), faults)
	}
	return fmt.Sprintf("%s: %d tested nothing, %d undecided.%s", proveNothing(s.Runs), s.Runs-s.Unknown, s.Unknown, s.inconclusive.remedies(a))
}

func (s *Seeds) describeStalls() string {
	return printable.Sprintf("%d of %d runs could not be finished: %s", s.inconclusive.stalled, s.Runs, s.inconclusive.stall)
}

// describeUndecided counts those runs, and gives the limits of the simulator that they have met, or else the reason of the first.
func (s *Seeds) describeUndecided() string {
	text := fmt.Sprintf("%d of %s have no verdict", s.Unknown, Runs(s.Runs))
	if s.Runs == 1 && s.Unknown == 1 {
		text = "the run has no verdict"
	}
	if len(s.Undecided) == 0 {
		return text + printable.Sprintf("\nThe first, %s", s.inconclusive.undecided)
	}
	for _, u := range s.Undecided {
		for _, line := range u.Lines() {
			text += printable.Sprintf("\n%s", line)
		}
	}
	return text
}

// Runs returns "1 run" or "2 runs".
func Runs(n int) string { return count(n, "run") }

func proveNothing(runs int) string {
	if runs == 1 {
		return "1 run proves nothing"
	}
	return fmt.Sprintf("%d runs prove nothing", runs)
}

// StoppedEarly says why a hunt has ended before its last seed, unless it was meant to stop at its first finding.
func StoppedEarly(s hunt.Summary, keptGoing bool) string {
	switch {
	case s.Stopped == hunt.AtUndecided:
		return "The hunt stopped early, because its runs are undecided for one reason."
	case s.Stopped == hunt.AtFinding && keptGoing:
		return "The hunt stopped early, because a run stood still, and each such run costs seconds."
	}
	return ""
}
