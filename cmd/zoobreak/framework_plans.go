package main

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// plansIn returns the test's plans in one of its folders, which need not exist.
func (t *frameworkTest) plansIn(folder string) ([]string, error) {
	if !exists(folder) {
		return nil, nil
	}
	return t.runner.plansOf(t.scenario.Scenario, folder, func(w reports.Warning) { t.result.pending = append(t.result.pending, w) })
}

func distinctFolders(given []string) (all []string) {
	for _, folder := range given {
		if !slices.ContainsFunc(all, isSameDir(folder)) {
			all = append(all, filepath.Clean(folder))
		}
	}
	return all
}

func isSameDir(a string) func(string) bool {
	return func(b string) bool { return within(a, b) && within(b, a) }
}

// isOfAnotherTest is for the plan of --plan. A build tool gives that to every test that it selects, such as each case of a
// parameterized test, so the others skip it.
func (t *frameworkTest) isOfAnotherTest(plan string) bool {
	dir := filepath.Dir(filepath.Clean(plan))
	if !exists(plan) || slices.ContainsFunc(t.test.folders, isSameDir(dir)) {
		return false
	}
	for root := filepath.Clean(t.test.folders[0]); root != filepath.Dir(root); root = filepath.Dir(root) {
		if filepath.Base(root) == defaultPlans {
			return within(root, dir) && !within(dir, root)
		}
	}
	return false
}

// showPlan adds a saved plan to the result. The error is that of one that could not be run.
func (t *frameworkTest) showPlan(p regression.Plan) error {
	file := t.test.shownPath(p.File)
	switch {
	case p.Err != nil:
		return internal(p.Err)
	case p.State == hunt.Unreadable:
		return usage("the plan %s is unreadable: %s", file, p.Says)
	case p.Decides:
		if p.Found.Plan != p.Repro.Plan {
			p.Found.Notes = append(p.Found.Notes, p.Note)
		}
		t.report(p.Found, p.File, outOfPlan(t.out, p.File))
	case p.State == hunt.Drifted:
		t.result.warn(warnings.PlanUntested, filepath.Base(file), "the plan %s has drifted, and tests nothing: %s", file, p.Says)
	case p.State == engine.Foreign:
		t.result.printf("%s: %s: %s\n", file, p.State, p.Says)
	case p.State != hunt.Fails:
		if t.set.Verbose || t.set.Seeds == settings.NoSeeds || t.test.plan != "" || p.State != hunt.Fixed { // otherwise the headline counts it
			t.result.printf("%s: %s: %s\n", file, p.State, strings.Join(append([]string{p.Says}, p.Excused()...), ". "))
		}
	}
	t.result.Plans++
	return nil
}

// outOfPlan keeps the reports of saved plans apart, since two may have one signature.
func outOfPlan(out, file string) string {
	if hunt.IsLine(file) {
		file = "line"
	}
	return filepath.Join(out, "plans", strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)))
}
