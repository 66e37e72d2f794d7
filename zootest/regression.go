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
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

var advice = regression.Advice{
	Accept:     `add the option zootest.Accept(%q, "why")`,
	Expect:     "the Expect",
	Thorough:   "add the option zootest.Thorough()",
	Restarts:   "set World.Kills and World.Pauses, under zoobreak test",
	LongerHunt: "raise -zoobreak.for",
	Incomplete: "Check the recipe's paths, ACLs and number of clients. To see why a call fails, pass its error to t.Error.",
	Unfired:    "Run other seeds, or keep the program working while p.Running() is true.",
	Unchecked: `Do one of these:
  - Connect to p.Servers() through p.Dial. Under zoobreak test a plain net.Dial reaches them too.
  - For a library that dials by itself, or keeps its client in a package variable, add ` + processesOption + `.
  - Wait for the session, or for the reply to a request, before the program returns.
  - Report a lock with p.Acquired and p.Released, or use a p.Counter.
  - Check a property of your own with a Promise, or pass a checker to Judge.`,
}

// uncheckedWithoutZooKeeper replaces advice.Unchecked, most of which needs an ensemble.
const uncheckedWithoutZooKeeper = "Give a Cluster a Workload, check a property of your own with a Promise, or pass a checker to Judge."

// completeTest adds to what the options have set.
func (h *goTest) completeTest() {
	h.t.Helper()
	t := &h.test
	t.Scenario, t.Checkers, t.Kinds, t.KeepGoing, t.Advice = h.scenario, h.judges, h.kinds, h.settings.KeepGoing, advice
	switch {
	case h.killsLeftOut:
		t.Advice.Restarts = "run this test with zoobreak test"
	case h.settings.Processes:
		t.Advice.Restarts = "set World.Kills and World.Pauses"
	}
	if h.hasOtherService() {
		t.Advice.Unchecked = uncheckedWithoutZooKeeper
	}
	t.Verbose, t.FaultsOff = h.settings.Verbose, h.faultsOffByFlag
	t.Open = func(*hunt.Repro) (*scenarios.Scenario, *worker.Pool, error) { return h.scenario, h.pool, nil }
	t.Repro, t.Hunt, t.Unmeasured = repro, h.huntWith, h.shrinkBudget() == 0
	t.PlanFile = func(f hunt.Found, _ *hunt.Repro) string { return planFile(h.t.Name(), f) }
	t.Neighbors = neighbors.Options{When: neighbors.Always, Effort: neighbors.OfTest}
	t.Neighbors.Exact, t.ExactUnsigned = neighbors.Exact{Scenario: h.scenario.Name, Fresh: true, History: true, Trace: true}, true
	if testing.Short() {
		t.Neighbors.Effort = neighbors.OfShortTest
	}
	if h.settings.NoNeighbors {
		t.Neighbors.When = neighbors.Never
	}
	if *planFlag != "" { // otherwise the hunt follows
		t.Neighbors.Hunt, t.Neighbors.Notice = h.replayCommand(inlineName).String(), h.announce
	}
	h.shown = time.Now()
	t.Progress = func(line string) {
		if time.Since(h.shown) >= progressEvery {
			h.shown = time.Now()
			h.announce(printable.Line(line))
		}
	}
	expired, err := t.AcceptStanding(inPackage(hunt.Acceptances))
	if err != nil {
		h.t.Fatalf("zootest: %v", err)
	}
	h.warn(append(h.pending, expired...)...)
}

// runTest runs the saved plans and the seeds, and fails the test unless they pass.
func (h *goTest) runTest(ctx context.Context) {
	h.t.Helper()
	var plans []string
	if !h.faultsOffByFlag || h.test.Expect != "" { // saved plans have faults
		plans = h.runnable()
	}
	config := func() (hunt.Config, error) { return h.config(h.efforts()), nil }
	if h.settings.Seeds == settings.NoSeeds && chosen(h.t) != "seed" {
		config = nil
	}
	r, err := h.test.Run(ctx, plans, config)
	h.next = h.otherWay(r, err)
	if h.next != nil {
		return
	}
	h.warnOfPlansOfProcesses()
	h.warn(r.Warnings...)
	h.tellPlans(r.Plans)
	if config == nil {
		h.concludeFromPlans(r.Plans)
	}
	if h.settings.Verbose {
		h.t.Log(h.pool.Lab.Activity().Purposes())
	}
	if r.Seeds == nil {
		return
	}
	switch {
	case interrupted.Load() && len(r.Findings)+len(r.Others) == 0:
		h.failInterrupted(r.Seeds.Config, r.Seeds.Summary)
	case err != nil:
		h.t.Fatalf("%szootest: %s", h.early, printable.Lines(err.Error()))
	}
	h.tellSeeds(r)
}

func (h *goTest) tellSeeds(r *regression.Result) {
	h.t.Helper()
	found := len(r.Findings)+len(r.Others) > 0
	if found {
		h.fail(r)
	} else {
		h.skipIfAsked(r.Seeds.Summary)
	}
	switch v := r.Seeds.Verdict; {
	case v.Has(verdict.Violation) && found: // the findings have said why
		h.t.Fail()
	case v.Status != verdict.Pass && h.early != "":
		h.t.Errorf("%szootest: %s", h.early, r.WhyNoPass(noTime()))
	case v.Status != verdict.Pass:
		h.t.Errorf("zootest: %s", r.WhyNoPass(""))
	case h.test.Expect == "":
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
		if f, found := o.Find(misuse); found && misused == nil {
			misused = errors.New(f.Message)
			stop()
		}
	}
	reusing := h.pool.Lab.Isolation(h.scenario.Name) == nil
	summary, found, err := hunt.Hunt(ctx, c)
	isolation := h.pool.Lab.Isolation(h.scenario.Name)
	if reusing && isolation != nil && isolation.Unaudited > 0 && len(found) == 0 && err == nil && ctx.Err() == nil && c.For == 0 {
		summary, found, err = hunt.Hunt(ctx, c)
	}
	h.early, h.shown = cutShort(deadline, summary), time.Now()
	h.test.Unmeasured = h.test.Unmeasured || interrupted.Load()
	return summary, found, cmp.Or(misused, err)
}
