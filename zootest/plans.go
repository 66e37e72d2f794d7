package zootest

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// runGiven runs the plan that is asked for. One that go test ./... gives to all packages is for one test only.
func (h *goTest) runGiven(ctx context.Context, file string) {
	h.t.Helper()
	if r, err := hunt.LoadRepro(file); err == nil && r.Plan.Scenario != h.t.Name() && !given("plan") {
		if r.Package == thisPackage() && gone(r.Plan.Scenario) {
			h.t.Fatalf("zootest: %s is a plan of %s, and this package has no such test", variable("plan"), printable.Line(r.Plan.Scenario))
		}
		h.t.Skipf("zootest: %s is a plan of %s; nothing is tested unless that test runs", variable("plan"), printable.Line(r.Plan.Scenario))
	}
	h.tellAlone(h.test.Examine(ctx, file, nil, neighbors.IfSaved))
}

// tellAlone tells of a plan that is all that the test runs, so that no hunt says afterwards how far a pass reaches.
func (h *goTest) tellAlone(x regression.Plan) {
	h.t.Helper()
	if x.State == hunt.Fails {
		x.Found.FindCause(x.Pool)
	}
	h.warn(x.Warnings...)
	h.tell(x)
	switch x.State {
	case hunt.Fixed, hunt.Expected:
		s := h.summaryOf(x)
		h.reachesTest = h.reachesTest || x.Found.Outcome != nil && x.Found.Outcome.Memory.ReachesTest
		h.warnIfUndeclared(s)
		for _, line := range h.notShared() {
			h.t.Log(line)
		}
		if s.Recipes != nil {
			h.t.Log(declared.Seen(s.Recipes))
		}
	case hunt.Drifted:
		h.warnOfDrift(1, 1)
	case engine.Foreign:
		h.t.Skip("zootest: the plan is of another architecture, and shows nothing here")
	}
}

// warnOfDrift counts the plans that test nothing.
func (h *goTest) warnOfDrift(drifted, of int) {
	if drifted > 0 {
		h.warn(regression.Warning(warnings.PlanUntested, "drifted", "plans that have drifted, and test nothing: %d of %d; see: %s", drifted, of, plansCommand()))
		h.attributes(map[string]string{"drifted": fmt.Sprint(drifted)})
	}
}

// planNotRun is the warning about a plan that no form of the test can run on the stock runtime.
func (h *goTest) planNotRun(plan string) history.Warning {
	return h.notOnStockRuntime("saved plans", plan+" pauses or kills a program, or sets its clock, and was not run")
}

// runnable returns the saved plans of the test that its runtime can run, and says which it cannot.
// With -zoobreak.seed there are none: a saved plan that fails would keep that seed from running.
func (h *goTest) runnable() (files []string) {
	h.t.Helper()
	if chosen(h.t) == "seed" {
		return nil
	}
	h.refuseOrphans()
	for _, file := range savedPlans(h.t.Name()) {
		r, err := hunt.LoadRepro(file)
		if err == nil && h.lacksFormOf(r) {
			h.warn(regression.Warning(warnings.PlanUntested, file, "%s was not run: its clients are processes, and %v", file, h.noProcesses))
			continue
		}
		if err == nil && r.NeedsTierB() && !h.formOf(r).Exact() {
			h.warn(reports.Warning{Warning: h.planNotRun("the saved plan " + printable.Line(file))})
			continue
		}
		files = append(files, file)
	}
	return files
}

// warnedOfStrays keeps each test of a package from repeating the same warnings.
var warnedOfStrays sync.Once

const orphanMessage = `zootest: %s is a plan of %s, and this package has no such test that hunts: write the test's name as its "scenario", or remove the file`

// refuseOrphans fails this test for a saved plan that has none to fail: else renaming a test would end its regression tests
// unnoticed. Other files that no test runs get a warning.
func (h *goTest) refuseOrphans() {
	h.t.Helper()
	planSeekers.Store(h.t.Name(), true)
	strays := regression.Strays(inPackage(kept))
	for _, file := range keptPlans() {
		r, err := hunt.LoadRepro(file)
		namedFor, _, _ := strings.Cut(filepath.Base(file), "-")
		switch {
		case errors.As(err, new(interface{ TooLarge() })):
			h.t.Fatalf("zootest: %s", printable.Line(err.Error()))
		case err != nil && gone(namedFor):
			strays = append(strays, regression.Warning(warnings.PlanUntested, filepath.Base(file), "no test runs %v", err))
		case err != nil:
		case !gone(r.Plan.Scenario):
			if filepath.Ext(file) == ".json" {
				h.awaitOwner(file, r.Plan.Scenario)
			}
		case filepath.Ext(file) != ".json": // earlier releases ignored the directory of a finding
			strays = append(strays, regression.Warning(warnings.PlanUntested, filepath.Base(file), "no test runs %s, a plan of %s", file, r.Plan.Scenario))
		default:
			h.t.Fatalf(orphanMessage, printable.Line(file), printable.Line(r.Plan.Scenario))
		}
	}
	warnedOfStrays.Do(func() { h.warn(strays...) })
}

// tellPlans tells of the saved plans that ran before the seeds. To a test that expects a finding, only that is news.
func (h *goTest) tellPlans(all []regression.Plan) {
	h.t.Helper()
	drifted := 0
	for _, x := range all {
		if h.test.Expect != "" && !x.Decides && x.State != hunt.Unreadable {
			continue
		}
		if x.State == hunt.Drifted {
			drifted++
		}
		h.tell(x)
	}
	h.warnOfDrift(drifted, len(all))
}

// tell says in the test's log what has become of a plan. One that no longer fails is kept, as a regression test.
func (h *goTest) tell(x regression.Plan) {
	h.t.Helper()
	if x.Note != "" {
		h.t.Log(printable.Sprintf("%s: note: %s", x.File, x.Note))
	}
	switch x.State {
	case hunt.Unreadable:
		if errors.Is(x.Err, context.DeadlineExceeded) {
			x.Says = x.File + ": it was not run with all its neighbors: " + noTime()
		}
		h.t.Fatalf("zootest: %s", printable.Line(x.Says))
	case hunt.Fails:
		h.tellFailure(x.Found, x.File)
	case hunt.Drifted:
		h.t.Log(printable.Sprintf("%s: drifted: %s. It tests nothing now. To look for another plan with the same failure: %s", x.File, x.Says, plansCommand("--refresh")))
		h.annotate("warning", "zootest: a saved plan has drifted", x.File+": "+x.Says)
	case engine.Foreign:
		h.t.Log(printable.Sprintf("%s: foreign: %s", x.File, x.Says))
	case hunt.Fixed:
		h.t.Log(printable.Sprintf("%s: this plan does not fail: %s", x.File, strings.Join(append([]string{x.Says}, x.Excused()...), ". ")))
	case hunt.Expected:
		h.t.Logf("%s: this plan does not fail: its finding is accepted", x.File)
	}
}

func (h *goTest) summaryOf(x regression.Plan) hunt.Summary {
	return hunt.SummaryOf(x.Found.Scenario, x.Found.Outcome, h.test.Patterns())
}
