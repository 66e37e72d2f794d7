package regression

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Conclusion is the verdict of a test. A front end maps it to an exit code, or to a state of its framework.
type Conclusion struct {
	Status  verdict.Status
	Skipped bool   // nothing could run, and that is no failure; Status is Pass
	Why     string // printable; empty if the findings or the summary of the seeds make the reason plain
}

func (r *Result) conclude() Conclusion {
	switch {
	case r.onlyPlans():
		var all []hunt.Kept
		for _, p := range r.Plans {
			all = append(all, p.Kept)
		}
		return ConcludePlans(all)
	case !r.ofFramework && r.Seeds.Verdict.Status == verdict.Undecided:
		return Conclusion{Status: verdict.Undecided, Why: r.whyUndecided()}
	case !r.ofFramework:
		return Conclude(r.Seeds.Results()...)
	case r.FaultFree != nil:
		return concluded(verdict.Fail, "the test fails without any fault or delay: %s", r.FaultFree.Finding.Message)
	case r.Seeds != nil:
		return r.concludeFromSeeds()
	}
	return r.concludeFromPlans()
}

func concluded(s verdict.Status, format string, args ...any) Conclusion {
	return Conclusion{Status: s, Why: printable.Sprintf(format, args...)}
}

// Conclude returns the verdict of a command on its results.
func Conclude(results ...verdict.Result) Conclusion {
	v := verdict.Decide(results...)
	c := Conclusion{Status: v.Status}
	expects := slices.ContainsFunc(results, func(r verdict.Result) bool { return len(r.Expected) > 0 })
	if v.Status == verdict.Invalid || expects || v.Has(verdict.StrictWarning) {
		severalNames := slices.ContainsFunc(results, func(r verdict.Result) bool { return r.Name != "" && r.Name != results[0].Name })
		c.Why = printable.Line(v.Explain(severalNames))
	}
	if v.Status == verdict.Undecided && len(results) > 1 { // a single run has printed its own reason
		c.Why = "no verdict: " + cmp.Or(c.Why, printable.Line(v.Reasons[0].Text))
	}
	return c
}

// ConcludePlans returns the verdict of the command plans. It leaves out the foreign plans if there are others, because a team
// with both architectures has some in every folder.
func ConcludePlans(all []hunt.Kept) Conclusion {
	isOwn := func(k hunt.Kept) bool { return k.State != engine.Foreign }
	hasOwn := slices.ContainsFunc(all, isOwn)
	var results []verdict.Result
	for _, k := range all {
		if isOwn(k) || !hasOwn {
			results = append(results, k.Result())
		}
	}
	return Conclude(results...)
}

// concludeFromSeeds lets a finding outrank the seeds' verdict, also that of a saved plan after which the test has kept going.
func (r *Result) concludeFromSeeds() Conclusion {
	v := r.Seeds.Verdict
	c := Conclusion{Status: v.Status}
	explained := (v.Has(verdict.Violation) || v.Status == verdict.Undecided) && len(r.Findings)+len(r.Others) > 0
	if slices.ContainsFunc(r.shown(), r.Fails) {
		c.Status = verdict.Fail
	}
	switch {
	case c.Status == verdict.Undecided:
		c.Why = r.whyUndecided()
	case v.Status != verdict.Pass && !explained:
		c.Why = r.whyNoPass()
	}
	return c
}

// concludeFromPlans keeps a test without seeds from passing unless a plan has tested it.
func (r *Result) concludeFromPlans() Conclusion {
	switch shown, passed := r.shown(), r.countPlans(hunt.Fixed, hunt.Expected); {
	case r.countPlans(hunt.Unreadable) > 0:
		return Conclusion{Status: verdict.BadInput}
	case slices.ContainsFunc(shown, r.Fails):
		return Conclusion{Status: verdict.Fail}
	case len(shown) > 0: // it is the expected finding
		return Conclusion{}
	case len(r.Plans) == 0:
		return Conclusion{Skipped: true, Why: "it has no saved plans to run, and no seeds"}
	case r.Expect != "":
		return concluded(verdict.Fail, "%q is expected, and no plan shows it", r.Expect)
	case r.countPlans(engine.Foreign) == len(r.Plans):
		return Conclusion{Skipped: true, Why: "all its saved plans are of another architecture and show nothing here, and it has no seeds"}
	case passed == 0:
		return concluded(verdict.Undecided, "no verdict: nothing was tested: all saved plans have drifted, and there are no seeds")
	default:
		return Conclusion{Why: fmt.Sprintf("%s passed, and no seed was run", count(passed, "plan"))}
	}
}

// shown returns the findings that the test reports or names.
func (r *Result) shown() (all []outcome.Finding) {
	for _, p := range r.Plans {
		if p.Decides {
			all = append(all, p.Found.Finding)
		}
	}
	for _, f := range r.Findings {
		all = append(all, f.Finding)
	}
	for _, f := range r.Others {
		all = append(all, f.Finding)
	}
	return all
}

func (r *Result) countPlans(states ...hunt.State) (n int) {
	for _, p := range r.Plans {
		if slices.Contains(states, p.State) {
			n++
		}
	}
	return n
}

// Fails reports whether a finding that the test shows makes it fail.
func (t *Test) Fails(f outcome.Finding) bool { return !t.Expects(f) }
