package main

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/regression"
	"github.com/zoobreak/zoobreak/internal/settings"
	"github.com/zoobreak/zoobreak/internal/verdict"
)

// showSeeds adds the hunt to the result, and gives the test its verdict. The error says that the runs cannot be trusted.
func (t *frameworkTest) showSeeds(x *regression.Result) error {
	r, v := &t.result, x.Seeds.Verdict
	r.Runs, r.Declared = x.Seeds.Runs, x.Seeds.Declared
	for _, f := range x.Findings {
		if f.Err != nil {
			r.warn("keeping the plan: %v", f.Err)
		}
		t.report(f.Found, f.File, t.out)
	}
	for _, f := range x.Others {
		r.printf("Also found, in seed %v: %s\n", f.Seed, f.Finding.Signature)
	}
	switch {
	case r.Verdict != "":
	case v.Status == verdict.Pass && r.skipsItself():
	case v.Status == verdict.Pass:
		t.pass(x)
	case v.Status > verdict.Fail:
		return exit{v.Status.ExitCode(), v.Explain(false)}
	case v.Status == verdict.Fail:
		r.conclude(testFailed, "%s", x.WhyNoPass(""))
	default:
		r.conclude(testUndecided, "the hunt has no verdict: %s", v.Explain(false))
		fmt.Fprintln(&r.report, printable.Lines(x.WhyNoPass("")))
		printNeverHeld(&r.report, r.Declared)
	}
	return nil
}

// pass says what a hunt without failures has checked, and what it has not.
func (t *frameworkTest) pass(x *regression.Result) {
	r, s := &t.result, x.Seeds.Summary
	passed := count(s.Runs-s.Unknown, "seed")
	if t.passedPlans > 0 {
		passed = count(t.passedPlans, "saved plan") + " and " + passed
	}
	if s.Vacuous > 0 {
		passed += fmt.Sprintf(" (%d vacuous)", s.Vacuous)
	}
	passed += " passed"
	if s.FurtherRuns > 0 {
		passed += ", in " + count(s.Runs+s.FurtherRuns, "run")
	}
	r.conclude(testPassed, "%s", passed)
	if c := x.Seeds.Config; c.For > 0 {
		r.printf("The seeds were new: %d..%d.\n", c.From, c.From+uint64(s.Runs)-1)
	}
	if seen := declared.Seen(s.Recipes); seen != "" && t.scenario.Servers > 0 {
		fmt.Fprintln(&r.report, seen)
	}
	if t.test.framework != "" && s.Scope != nil {
		s.Scope = private.Of(s.Scope).InFramework(*s.Scope, t.scenario.programRole())
	}
	accepted, unused := x.Acceptances()
	for _, line := range slices.Concat(s.Scope.Lines(), x.Seeds.Tried(true, false), t.noteSparedClients(), accepted, x.NameThorough()) {
		r.printf("%s\n", line)
	}
	printNeverHeld(&r.report, s.Declared)
	fmt.Fprintln(&r.report, s.VerdictCard(nil).Bound())
	if t.set.NoFaults {
		r.warn("no fault was injected and no saved plan was run, as asked")
		unused = nil
	}
	for _, a := range unused {
		r.warn("%q is accepted, and no finding matches it; correct or remove it, or it will hide a future failure", a.Rule)
	}
	r.Warnings = append(r.Warnings, x.Untested()...)
}

// noteSparedClients keeps a reader from taking the kills of ZooKeeper's servers for kills of the test's own processes.
func (t *frameworkTest) noteSparedClients() []string {
	if t.test.framework == "" || t.set.NoFaults || t.scenario.Name != programScenario || t.scenario.Servers == 0 || t.set.Has(settings.Kills) {
		return nil
	}
	return []string{"Only servers were killed. The test's option for kills also kills its clients."}
}
