package regression

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Seeds is what the hunt of a test has come to.
type Seeds struct {
	hunt.Summary
	Config  hunt.Config
	Verdict verdict.Verdict
	Found   []hunt.Found // all findings, as the hunt has ordered them

	inconclusive inconclusiveRuns
	untested     untestedRuns
	drafts       map[string]string // by signature: the plans that were saved as they were found
}

// Finding is a failure of the seeds.
type Finding struct {
	hunt.Found
	File string // that keeps its plan; empty if it is unconfirmed, or could not be saved
	Err  error  // of keeping it
}

func (t *Test) policy() verdict.GoTest {
	return verdict.GoTest{Checkers: t.Checkers, Expect: t.Expect, OutOfTime: t.CutShort != ""}
}

func (r *Result) runSeeds(ctx context.Context) error {
	c, err := r.Config()
	if err != nil {
		return fmt.Errorf("%s: %w", cmp.Or(r.Settings.Origin("seeds").Spelling, "seeds"), err)
	}
	c.Accept, c.Scopes, c.Wanted = r.Patterns(), r.scopes, string(r.Expect)
	if err := r.Prepare(&c); err != nil {
		return err
	}
	s := &Seeds{Config: c, drafts: map[string]string{}}
	r.Seeds = s
	if r.ofFramework {
		return r.huntForFramework(ctx, c)
	}
	s.Summary, s.Found, err = r.Hunt(ctx, c)
	s.Verdict = s.Summary.Verdict()
	return err
}

// huntForFramework adds what a test of a framework needs: the control runs, and a saved plan for its finding.
func (r *Result) huntForFramework(ctx context.Context, c hunt.Config) (err error) {
	s := r.Seeds
	c.CanaryForPass = true
	c.ReportsOne = !r.Settings.KeepGoing && r.Expect == "" && len(r.Plans) == 0 // a saved plan may have shown the first
	hunting, stop := ctx, func() {}
	if r.Existing {
		hunting, stop = context.WithCancel(ctx)
	}
	defer stop()
	r.watch(&c, stop)
	s.Summary, s.Found, err = r.Hunt(hunting, c)
	if r.FaultFree != nil {
		return nil
	}
	if err == nil {
		err = r.addControlFailure(ctx)
	}
	for _, w := range s.Warnings {
		w.Scenario = ""                                            // a test has only one
		if w.Kind != warnings.HabitWeakened || len(s.Found) == 0 { // one bug can weaken many habits, whose notes would bury it
			r.Warnings = append(r.Warnings, w)
		}
	}
	for _, p := range r.Plans {
		s.Summary.AddPlan(p.Exact)
	}
	if err == nil {
		s.Verdict = r.policy().Decide(r.withSavedPlans(s.Results()))
		r.keepFindings(ctx, slices.Clone(s.Found))
	}
	if err == nil || errors.As(err, new(*history.SetupError)) { // after any other error the drafts are all that is left
		for _, draft := range s.drafts {
			remove(draft)
		}
	}
	return err
}

// watch follows the runs and findings of a hunt. It calls stop if the test fails without any fault.
func (r *Result) watch(c *hunt.Config, stop func()) {
	s := r.Seeds
	if r.Expect == "" {
		s.untested.left = min(controlAfter, c.Runs())
	}
	c.Listen.Run = func(o *outcome.Outcome) {
		s.inconclusive.count(o)
		r.noteUntested(&s.untested, o)
	}
	var announced *outcome.Outcome // the other findings of a run are mostly symptoms of its first
	c.Listen.Seen = func(f hunt.Found) {
		if r.failsWithoutFaults(f, s.Config.Pool) {
			stop()
			return
		}
		r.saveDraft(f)
		if r.IsNews(f) && f.Outcome != announced {
			announced = f.Outcome
			r.Failing(f)
		}
	}
}

// IsNews reports whether neither the test nor its scenario file expects a finding of the seeds.
func (t *Test) IsNews(f hunt.Found) bool { return t.Fails(f.Finding) && !t.tolerates(f) }

// withSavedPlans adds the expected violations that a saved plan has shown, so that no seed needs to show them again.
func (r *Result) withSavedPlans(results []verdict.Result) []verdict.Result {
	for _, p := range r.Plans {
		for _, f := range p.Exact.Findings() {
			for i, result := range results {
				if slices.Contains(result.Expected, f.Rule) {
					results[i].Violated = append(result.Violated, f.Rule)
				}
			}
		}
	}
	return results
}

// saveDraft comes before a finding is announced, so that a test which is ended at that moment has not lost it.
func (r *Result) saveDraft(f hunt.Found) {
	if f.Plan == nil || !r.IsNews(f) || r.planShows(f) || r.Seeds.drafts[f.Finding.Signature] != "" {
		return
	}
	if file, isNew, err := r.write(r.WithOriginal(f), f); err == nil && isNew { // keeping the shrunk plan reports an error
		r.Seeds.drafts[f.Finding.Signature] = file
	}
}

func (t *Test) tolerates(f hunt.Found) bool {
	return slices.Contains(t.Expected[f.Scenario.Name], f.Finding.Rule) && !t.Expects(f.Finding)
}

func (r *Result) planShows(f hunt.Found) bool {
	return slices.ContainsFunc(r.Plans, func(p Plan) bool {
		return p.Decides && hunt.AreAlike(p.Found, f)
	})
}

// keepFindings keeps the most informative finding. A test that keeps going, or lists its bugs, keeps them all.
func (r *Result) keepFindings(ctx context.Context, found []hunt.Found) {
	found = slices.DeleteFunc(found, r.tolerates)
	lists := r.Seeds.Config.Lists()
	if !lists {
		sorting.Stable(found, func(a, b hunt.Found) int { return r.rank(a) - r.rank(b) })
	}
	for i, f := range withCrashesTogether(found) {
		x, signature := Finding{Found: f}, f.Finding.Signature
		switch {
		case i > 0 && !r.Settings.KeepGoing && !lists || r.planShows(f):
			r.Others = append(r.Others, f)
			continue
		case f.Unconfirmed(): // as a regression test it would pass, and so claim that the bug is fixed
			x.Notes = append(x.Notes, "The plan was not saved: no new process showed the failure again.")
		default:
			x.File, x.Err = r.Keep(ctx, r.Seeds.Config.Pool, f, r.Seeds.drafts[signature])
			delete(r.Seeds.drafts, signature)
		}
		r.Findings = append(r.Findings, x)
	}
}

// rank puts last what is expected, the defect of a library, and a goroutine that waits for ever, which is often a consequence.
func (t *Test) rank(f hunt.Found) int {
	if t.Expects(f.Finding) || f.Finding.Defect != "" || f.Finding.Rule == programs.Stuck && f.Scenario.HasInProcessGuests() {
		return 1
	}
	return 0
}
