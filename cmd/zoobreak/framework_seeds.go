package main

import (
	"fmt"
	"math"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// showSeeds adds the hunt to the result, and gives the test its verdict. The error says that the runs cannot be trusted.
func (t *frameworkTest) showSeeds(x *regression.Result) error {
	r, v := &t.result, x.Seeds.Verdict
	r.Runs, r.Declared = x.Seeds.Runs, x.Seeds.Declared
	t.readMarkers(x.Seeds.Summary)
	t.showFindings(x)
	if x.Verbose {
		defer r.printf("%s\n", x.Seeds.Config.Pool.Lab.Activity().Purposes())
	}
	r.Verdict = verdictOf(x.Conclusion)
	switch {
	case x.Status > verdict.Fail:
		return exit{x.Status.ExitCode(), v.Explain(false)}
	case r.Signature != "": // a finding has the headline
	case x.Status == verdict.Fail:
		r.conclude(testFailed, "%s", x.Why)
	case x.Status == verdict.Undecided:
		r.Headline, _, _ = strings.Cut(x.Why, "\n")
		fmt.Fprintln(&r.report, printable.Lines(strings.TrimPrefix(x.Why, r.Headline+"\n")))
		printNeverHeld(&r.report, r.Declared)
	case !r.skipsItself():
		t.pass(x)
	}
	return nil
}

// showFindings reports those of the seeds. Of a list, only the first gets its timeline.
func (t *frameworkTest) showFindings(x *regression.Result) {
	r, lists := &t.result, x.Seeds.Config.Lists() && !x.Verbose
	var list []reports.Finding
	for i, f := range x.Findings {
		if f.Err != nil {
			r.warn(warnings.MachineLimit, "plan", "keeping the plan: %v", f.Err)
		}
		if lists && i > 0 {
			shown, _ := t.saveReport(f.Found, f.File, t.out)
			list = append(list, shown)
		} else {
			list = []reports.Finding{t.report(f.Found, f.File, t.out)}
		}
	}
	_ = reports.List(&r.report, list) // a builder takes everything
	for _, f := range x.Others {
		r.printf("Also found, in seed %v: %s\n", f.Seed, f.Finding.Signature)
	}
}

// pass says what a hunt without failures has checked, and what it has not.
func (t *frameworkTest) pass(x *regression.Result) {
	r, s := &t.result, x.Seeds
	if t.test.framework != "" && s.Scope != nil {
		s.Scope = s.Scope.InFramework(t.scenario.programRole())
	}
	if x.FaultsOff {
		r.warn(warnings.FaultsOff, "", "no fault was injected and no saved plan was run, as asked")
	}
	r.showWarnings(x.Test)
	p := x.Pass()
	r.Verdict, r.Headline, r.pending = testPassed, p.Headline, p.Warnings
	for _, line := range p.Lines {
		fmt.Fprintln(&r.report, line)
	}
	printCode(&r.report, x.Seeds.Code, math.MaxInt)
	if !x.Verbose {
		return
	}
	if err := reportdir.Hunt(t.out, x.Overview(p)); err != nil {
		r.warn(warnings.MachineLimit, "report", "writing the report of the hunt: %v", err)
		return
	}
	r.printf("Report: %s\n", t.test.shownPath(filepath.Join(t.out, reports.CampaignPage)))
}
