package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// runSeeds hunts, and gives the test its verdict.
func (t *frameworkTest) runSeeds(args []string) error {
	cfg, _, err := t.prepare(t.c, args)
	if err != nil {
		return err
	}
	defer cfg.Pool.Close()
	var undecided string // the reason of the first such run
	cfg.Accept, cfg.Wanted, cfg.FinishSweep = t.accepted, t.test.expect, false
	cfg.PastLimitations = t.test.expect == ""
	cfg.Listen = t.showProgress(cfg)
	cfg.Listen.Undecided = func(o *outcome.Outcome) { undecided = fmt.Sprintf("seed %s: %s", o.Seed, o.Reason) }
	s, found, err := campaign.Hunt(t.c.Context(), cfg)
	if err != nil {
		return internal(err)
	}
	t.result.Runs, t.result.Declared = s.Runs, s.Declared
	for _, w := range s.Warnings {
		t.result.Warnings = append(t.result.Warnings, strings.Join(w.Lines(), "\n"))
	}
	policy := verdict.GoTest{Expect: verdict.Pattern(t.test.expect)}
	v := policy.Decide(s.Results())
	if v.Has(verdict.Violation) || t.test.expect != "" || v.Status == verdict.Invalid {
		t.reportFindings(found, cfg.Pool)
	}
	switch {
	case t.result.Verdict != "":
	case v.Status == verdict.Pass:
		t.pass(cfg, s, undecided)
	default:
		return t.explainNoPass(v, s, undecided)
	}
	return nil
}

func (t *frameworkTest) showProgress(cfg campaign.Config) campaign.Listener {
	of, shrunk := "", ""
	if cfg.For == 0 {
		of = fmt.Sprintf(" of %d", cfg.Runs())
	}
	t.progress.set("0%s seeds; the first is running", of)
	if slices.ContainsFunc(cfg.Scenarios, func(s *scenarios.Scenario) bool { return private.Of(s).StartsJava(s) }) {
		t.progress.set("0%s seeds; with a new JDK or new jars, the first run also makes a class-data archive, which speeds up the others", of)
	}
	return campaign.Listener{
		Progress: func(s campaign.Summary) { t.progress.set("%d%s seeds, %s", s.Runs, of, count(s.Findings, "finding")) },
		Closer: func(f outcome.Finding, _, _ int) {
			shrunk = f.Signature
			t.progress.set("found %q; confirming it", shrunk)
		},
		Shrinking: func(s reports.ShrinkStep) {
			t.progress.set("found %q; shrinking, run %d: down to %s", shrunk, s.Runs, s.Size)
		},
	}
}

// reportFindings keeps and reports the most informative finding, and names the others. A hunt that keeps going reports them all.
func (t *frameworkTest) reportFindings(found []campaign.Found, pool *worker.Pool) {
	found = slices.DeleteFunc(found, func(f campaign.Found) bool {
		expectedByFile := slices.Contains(expectations([]*scenarios.Scenario{f.Scenario}), f.Finding.Rule)
		return slices.Contains(t.failing, f.Finding.Signature) || expectedByFile && !t.expects(f.Finding)
	})
	for i, f := range found {
		if i > 0 && !t.keepGoing {
			t.result.printf("Also found, in seed %v: %s\n", f.Seed, f.Finding.Signature)
			continue
		}
		if f.Unconfirmed() { // as a regression test it would pass, and so claim that the bug is fixed
			f.Notes = append(f.Notes, "The plan was not kept: no new process showed the failure again.")
			t.report(f, "", t.out)
			continue
		}
		file, err := t.keepPlan(f, pool)
		if err != nil {
			t.result.warn("the plan could not be kept: %v", err)
			file = ""
		}
		t.report(f, file, t.out)
	}
}

// explainNoPass words the verdict of a hunt that has no finding to report. The error says that its results cannot be trusted.
func (t *frameworkTest) explainNoPass(v verdict.Verdict, s campaign.Summary, undecided string) error {
	r := &t.result
	switch {
	case v.Status > verdict.Fail:
		return exit{v.Status.ExitCode(), v.Explain(false)}
	case v.Status == verdict.Fail && t.test.expect != "":
		r.conclude(testFailed, "%q is expected, and did not show in %s; if it was fixed, remove the expectation", t.test.expect, count(s.Runs, "run"))
		return nil
	case v.Status == verdict.Fail:
		r.conclude(testFailed, "%s", v.Explain(false))
		return nil
	}
	r.conclude(testUndecided, "the hunt has no verdict: %s", v.Explain(false))
	if undecided != "" && len(s.Undecided) == 0 {
		r.printf("%s\n", undecided)
	}
	printGaps(&r.report, s)
	if s.Vacuous == s.Runs {
		r.printf("A run is vacuous if no fault fires, or if the program neither uses the servers nor declares anything.\n")
	}
	return nil
}

// pass says what a hunt without failures has checked, and what it has not.
func (t *frameworkTest) pass(cfg campaign.Config, s campaign.Summary, undecided string) {
	r, passed := &t.result, count(s.Runs-s.Unknown, "seed")
	if t.decisivePlans > 0 {
		passed = count(t.decisivePlans, "saved plan") + " and " + passed
	}
	if s.Vacuous > 0 {
		passed += fmt.Sprintf(" (%d vacuous)", s.Vacuous)
	}
	r.conclude(testPassed, "%s passed", passed)
	if cfg.For > 0 {
		r.printf("The seeds were new: %d..%d.\n", cfg.From, cfg.From+uint64(s.Runs)-1)
	}
	if seen := declared.Seen(s.Recipes); seen != "" {
		fmt.Fprintln(&r.report, seen)
	}
	printScope(&r.report, s)
	r.printf("Faults that had an effect: %s.\n", effectiveFaults(s))
	for _, line := range firstUntried(s.Aimed) {
		r.printf("%s\n", line)
	}
	t.describeAcceptances(s)
	printNeverHeld(&r.report, s.Declared)
	fmt.Fprintln(&r.report, s.VerdictCard(nil).Bound())
	t.warnOfUntested(s, undecided)
}

// firstUntried says how many of the aimed faults have fired, and names a few steps that some have not reached.
func firstUntried(aimed caveats.Pairs) []string {
	const most = 4
	lines := caveats.Lines(aimed, true)
	if len(lines) <= most {
		return lines
	}
	return append(lines[:most-1], fmt.Sprintf("  and those of %d more steps", len(lines)-most+1))
}

func effectiveFaults(s campaign.Summary) string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(s.Faults)) {
		if n := s.Faults[kind].Mattered; n > 0 {
			kinds = append(kinds, fmt.Sprint(n, " ", kind))
		}
	}
	return cmp.Or(strings.Join(kinds, ", "), "none")
}

func (t *frameworkTest) describeAcceptances(s campaign.Summary) {
	for _, pattern := range t.accepted {
		isLimitation := verdict.Pattern(pattern) == verdict.OfClass(verdict.Pattern(pattern).Rule(), outcome.Limitation)
		switch {
		case s.Accepted[pattern] > 0:
			t.result.printf("Accepted: %s, violated in %s.\n", pattern, count(s.Accepted[pattern], "run"))
		case slices.Contains(t.neededInPlans, pattern):
			t.result.printf("Accepted: %s, violated only in saved plans.\n", pattern)
		case slices.Contains(t.test.accept, pattern) && !isLimitation && !t.test.noFaults: // a limitation may be rare, and hides no bug
			t.result.warn("%q is accepted, and no finding matches it; correct or remove it, or it will hide a future failure", pattern)
		}
	}
}

// warnOfUntested names what a test that passes has asked for, and has not got.
func (t *frameworkTest) warnOfUntested(s campaign.Summary, undecided string) {
	r := &t.result
	if t.test.noFaults {
		r.warn("no fault was injected and no saved plan was run, as asked")
	}
	if s.Unknown > 0 {
		r.warn("%d of %s have no verdict, such as %s", s.Unknown, count(s.Runs, "run"), undecided)
	}
	for _, u := range verdict.FaultsOf(s.Results()).Unfired() {
		if u.Asked || u.Vacuous {
			r.warn("%s", u.String())
		}
	}
}
