package zootest

import (
	"cmp"
	"context"
	"errors"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

var advice = regression.Advice{
	Accept:     `add the option zootest.Accept(%q, "why")`,
	Expect:     "the Expect",
	Thorough:   "add the option zootest.Thorough()",
	Restarts:   "set World.Kills and World.Pauses",
	LongerHunt: "raise -zoobreak.for",
	Incomplete: "Check the recipe's paths, ACLs and number of clients. To see why a call fails, pass its error to t.Error.",
	Unfired:    "Run other seeds, or keep the program working while p.Running() is true.",
	Unchecked: `Do one of these:
  - Connect to the addresses of p.Servers().
  - Wait for the session, or for the reply to a request, before the program returns.
  - Report a lock with p.Acquired and p.Released, or use a p.Counter.
  - Check a property of your own with a Promise, or pass a checker to Judge.`,
}

// uncheckedWithoutZooKeeper replaces advice.Unchecked, most of which needs an ensemble.
const uncheckedWithoutZooKeeper = "Give a Cluster a Workload, check a property of your own with a Promise, or pass a checker to Judge."

// front returns the defaults of this binary's tests.
func front() regression.Front {
	if testing.Short() {
		return regression.ShortGoTest
	}
	return regression.GoTest
}

// completeTest describes the test to the driver, once its options and settings are known.
func (h *goTest) completeTest() {
	h.t.Helper()
	t := regression.New(front(), h.settings, []*scenarios.Scenario{h.scenario}, h.accepted...)
	t.Checkers, t.Kinds, t.Advice, t.FaultsOff = h.judges, h.kinds, h.advice(), h.faultsOffByFlag
	t.Folders, t.Repro = []string{inPackage(kept)}, repro
	t.PlanName = func(f hunt.Found, _ *hunt.Repro) string { return findingName(h.t.Name(), f) + ".json" }
	t.Open = func(r *hunt.Repro) (*scenarios.Scenario, *worker.Pool, error) { return h.formOf(r), h.pool, nil }
	t.Prepare, t.Hunt, t.Failing, t.Progress = h.addWorkers, h.huntWith, h.announceFailure, h.announceRarely
	t.Neighbors.Exact, t.ExactUnsigned = neighbors.Exact{Scenario: h.scenario.Name, Fresh: true, History: true, Trace: true}, true
	if *planFlag != "" { // otherwise the hunt follows
		t.Neighbors.Hunt, t.Neighbors.Notice = h.replayCommand(h.scenario, inlineName).String(), h.announce
	}
	h.test, h.shown = t, time.Now()
	if err := t.AcceptStanding(inPackage(hunt.Acceptances)); err != nil {
		h.t.Fatalf("zootest: %v", err)
	}
	h.warn(append(h.pending, t.ExpiryWarnings()...)...)
}

func (h *goTest) advice() regression.Advice {
	a := advice
	switch {
	case h.settings.Omits(settings.Kills) || h.settings.Omits(settings.Pauses):
		a.Restarts = "take kills and pauses out of the setting without"
	case h.noCopy != nil && !h.settings.Processes:
		a.Restarts = "there is no deterministic copy of this test: " + h.whyStock()
	}
	if h.hasOtherService() {
		a.Unchecked = uncheckedWithoutZooKeeper
	}
	return a
}

func (h *goTest) addWorkers(c *hunt.Config) error {
	h.t.Helper()
	if c.Only != nil && c.Strategy != "" {
		h.t.Fatalf("zootest: -zoobreak.strategy: there is only one seed, %v, and nothing to choose", *c.Only)
	}
	c.Pool, c.Schedule, c.Second = h.pool, schedule(h.t), h.second
	return nil
}

// runTest runs the saved plans and the seeds, and fails the test unless they pass.
func (h *goTest) runTest(ctx context.Context) {
	h.t.Helper()
	if h.test.RunsFolders() {
		plans := h.runnable() // here, so that its messages have the line of the user's test
		h.test.PlansIn = func(string) ([]string, error) { return plans, nil }
	}
	h.takeSeedFlag()
	r, err := h.test.Run(ctx)
	if h.takeBackProcesses(r, err) {
		return
	}
	h.warn(r.Warnings...)
	if err == nil && r.Status == verdict.Pass && r.Expect == "" && ctx.Err() == nil && !interrupted.Load() {
		h.warnOfLateChecks()
	}
	h.tellPlans(r.Plans)
	if r.Seeds == nil && err == nil {
		h.tellWithoutSeeds(r)
	}
	if h.settings.Verbose {
		h.t.Log(h.pool.Lab.Activity().Purposes())
	}
	switch {
	case r.Seeds != nil && interrupted.Load() && len(r.Findings)+len(r.Others) == 0:
		h.failInterrupted(r.Seeds.Config, r.Seeds.Summary)
	case err != nil:
		h.t.Fatalf("%szootest: %s", h.early, printable.Lines(err.Error()))
	case r.Seeds != nil:
		h.tellSeeds(r)
	}
}

func (h *goTest) tellWithoutSeeds(r *regression.Result) {
	h.t.Helper()
	switch {
	case r.Skipped:
		h.t.Skip("zootest: " + r.Why)
	case r.Status != verdict.Pass:
		h.failFor(r.Why)
	case r.Expect == "":
		for _, line := range h.notShared() {
			h.t.Log(line)
		}
		h.failsWithoutVerdict()
	}
}

// failsWithoutVerdict fails a test that would pass, if a warning says that it did not look. A finding outranks that.
func (h *goTest) failsWithoutVerdict() bool {
	h.t.Helper()
	why := h.test.NoVerdict()
	if why != "" && !h.t.Failed() {
		h.failFor(why)
	}
	return why != ""
}

// failFor fails the test. Why is empty if its findings have said that.
func (h *goTest) failFor(why string) {
	h.t.Helper()
	if why == "" {
		h.t.Fail()
	} else {
		h.t.Errorf("%szootest: %s", h.early, why)
	}
}

func (h *goTest) tellSeeds(r *regression.Result) {
	h.t.Helper()
	if len(r.Findings)+len(r.Others) > 0 {
		h.warnOfUnshared()
		h.fail(r)
	} else {
		h.skipIfAsked(r.Seeds.Summary)
	}
	if r.Status != verdict.Pass {
		h.failFor(r.Why)
	}
	if r.Seeds.Verdict.Status == verdict.Pass && r.Expect == "" { // also after a saved plan has failed
		h.pass(r)
	}
}

// huntWith runs a hunt whose verdict does not depend on which worker ran which seed. If the pool finds out during
// the hunt that workers must not be reused, the seeds that passed on reused workers prove nothing, and run again.
func (h *goTest) huntWith(ctx context.Context, c hunt.Config) (hunt.Summary, []hunt.Found, error) {
	h.t.Helper()
	c.Code = h.codeTally()
	deadline := ctx
	ctx, stop := h.follow(ctx, &c)
	defer stop()
	var misused error
	count := c.Listen.Run
	c.Listen.Run = func(o *outcome.Outcome) {
		count(o)
		h.reachesTest = h.reachesTest || o.Memory.ReachesTest
		if f, found := o.Find(misuse); found && misused == nil {
			misused = errors.New(f.Message)
			stop()
		}
	}
	key := trial.ProfileOf(h.scenario).Key()
	reusing := h.pool.Lab.Isolation(key) == nil
	summary, found, err := hunt.Hunt(ctx, c)
	isolation := h.pool.Lab.Isolation(key)
	if reusing && isolation != nil && isolation.Unaudited > 0 && len(found) == 0 && err == nil && ctx.Err() == nil && c.For == 0 {
		summary, found, err = hunt.Hunt(ctx, c)
	}
	h.early, h.shown = cutShort(deadline, summary), time.Now()
	if h.early != "" {
		h.test.CutShort = noTime()
	}
	h.test.Unmeasured = h.test.Unmeasured || interrupted.Load()
	return summary, found, cmp.Or(misused, err)
}
