package main

import (
	"bytes"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/reports/export"
	"github.com/zoobreak/zoobreak/scenarios"
)

// saveJUnit writes what a hunt has found for continuous integration: a suite for each scenario, and in
// it a test for each check.
func saveJUnit(file, out string, all []*scenarios.Scenario, summary hunt.Summary, found []hunt.Found) error {
	var suites []export.Suite
	for _, s := range all {
		suites = append(suites, suite(s, out, summary, found))
	}
	var b bytes.Buffer
	if err := export.JUnit(&b, suites); err != nil {
		return err
	}
	return ownfiles.WriteNamed(file, b.Bytes())
}

// suite follows the verdict on the scenario: it has a failure or an error exactly if that is no pass.
func suite(s *scenarios.Scenario, out string, summary hunt.Summary, found []hunt.Found) export.Suite {
	x := export.Suite{Name: s.Name}
	for _, c := range s.Checkers {
		t := export.Test{Name: c.Name()}
		if summary.Examined[c.Name()] == 0 {
			t.Skipped = "never had anything to examine"
			if purpose := correct.Checker(t.Name); purpose != "" && s.Tier() == processTier {
				t.Skipped += "; it checks that " + purpose
			}
		}
		x.Tests = append(x.Tests, t)
	}
	for _, w := range summary.Warnings {
		if w.Scenario == s.Name {
			x.Notes = append(x.Notes, "warning: "+strings.Join(w.Lines(), " "))
		}
	}
	if s.Tier() == processTier {
		addScope(&x, summary)
	}
	results := slices.DeleteFunc(summary.Results(), func(r verdict.Result) bool { return r.Name != s.Name && r.Name != "" })
	failures := 0
	for _, f := range found {
		switch {
		case f.Scenario.Name != s.Name:
		case slices.Contains(results[0].Expected, f.Finding.Rule):
			x.Notes = append(x.Notes, "found, as expected: "+f.Finding.Signature)
		default:
			addFinding(&x, f, out)
			failures++
		}
	}
	if v := verdict.Decide(results...); v.Status != verdict.Pass && (v.Status != verdict.Fail || failures == 0) {
		x.Tests = append(x.Tests, verdictTest(v, summary))
	}
	return x
}

func addFinding(x *export.Suite, f hunt.Found, out string) {
	i := slices.IndexFunc(x.Tests, func(t export.Test) bool { return t.Name == f.Finding.Checker })
	if i < 0 { // a checker of every run, and not of this scenario
		i, x.Tests = len(x.Tests), append(x.Tests, export.Test{Name: f.Finding.Checker})
	}
	x.Tests[i].Findings = append(x.Tests[i].Findings, reportOf(f, filepath.Join(out, f.Name())))
}

// verdictTest reports a verdict that no finding of the suite accounts for.
func verdictTest(v verdict.Verdict, summary hunt.Summary) export.Test {
	t := export.Test{Name: "verdict", Error: v.Explain(false)}
	if v.Status == verdict.Fail {
		return t
	}
	if v.Reasons[0].Cause == verdict.Incomplete && summary.Stopped == hunt.AtFinding && summary.Verdict().Status == verdict.Fail {
		return export.Test{Name: t.Name, Skipped: t.Error} // another suite has the failure
	}
	t.Error, t.Type = "no verdict: "+t.Error, string(warnings.NoVerdict)
	for _, u := range summary.Undecided {
		t.Error += fmt.Sprintf("; a limit of the simulator, first with seed %v of %s: %v", u.Seed, u.Scenario, u.Limit)
	}
	return t
}

// addScope makes the suite of real processes say what the terminal says: every check that ran is a test, and what was not
// checked is a skipped one.
func addScope(x *export.Suite, summary hunt.Summary) {
	for _, name := range sorting.Keys(summary.Examined) {
		if summary.Examined[name] > 0 && !slices.ContainsFunc(x.Tests, func(t export.Test) bool { return t.Name == name }) {
			x.Tests = append(x.Tests, export.Test{Name: name})
		}
	}
	if summary.Findings > 0 {
		return
	}
	if summary.Recipes != nil && summary.Findings == 0 {
		x.Notes = append(x.Notes, regression.Seen(summary))
	}
	x.Notes = slices.Concat(x.Notes, summary.Scope.Lines(), []string{summary.VerdictCard(nil).Bound()})
	if summary.Scope != nil && len(summary.Scope.Unchecked) > 0 {
		x.Tests = append(x.Tests, export.Test{Name: "not checked", Skipped: reports.Printable(strings.Join(summary.Scope.Unchecked, "; "))})
	}
}
