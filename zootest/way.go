package zootest

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/zootest/internal/testcache"
)

// A World has two forms: all clients in one process, and each in its own. Unless the setting processes says which, the test runs
//
//   - in one process, and a seed whose runs meet package state there runs as processes too;
//   - as processes, if only that works, or if there is no deterministic copy.
//
// Clients that share memory on purpose stay in one process. first_runs.go finds out what works.

// The default numbers of seeds. The strong ones find most bugs, and as processes a seed costs about four times as much.
const seedsWithStrongOnes, seedsAsProcesses = 100, 40

// way is how the clients of a test run.
type way struct {
	together    *scenarios.Scenario // the form that its settings give
	apart       *scenarios.Scenario // the second form; nil if there is no choice
	noProcesses error               // set if only that keeps the test from having a second form
	cause       *obstacle           // set if the seeds run only as processes, because of it
	second      *hunt.SecondForm    // set if they run in one process, and may run as processes too
	changed     outcome.Memory      // by a run without faults in one process
}

// secondForm returns the scenario of a World with the setting processes.
func (b blueprint) secondForm(t *testing.T) (*scenarios.Scenario, error) {
	t.Helper()
	if err := trap.Available(); err != nil {
		return nil, err
	}
	h, err := b.fitted(t, processesEntry(true))
	if err != nil {
		return nil, err
	}
	if !h.settings.Processes {
		return nil, errors.New("the setting processes does not fit this test")
	}
	h.scenario.IsSecondForm = true
	return h.scenario, nil
}

// chooseWay comes before any run that is reported.
func (h *goTest) chooseWay(ctx context.Context, b blueprint) {
	h.t.Helper()
	h.together = h.scenario
	if h.program != nil && scenarios.HasStrongSeeds(h.scenario) {
		h.test.Front.Seeds = min(h.test.Front.Seeds, seedsWithStrongOnes)
	}
	makesRuns := os.Getenv(hunt.PlansEnv) == "" && ctx.Err() == nil && !interrupted.Load()
	if b.asProcesses != nil && h.settings.Processes && makesRuns {
		h.lookForSharing(b)
	}
	if b.asProcesses == nil || h.settings.Processes || h.settings.Origin(processesSetting).Name != "" {
		return
	}
	h.apart, h.noProcesses = b.secondForm(h.t)
	given := h.givenRepro()
	switch {
	case h.noProcesses != nil || !makesRuns:
	case given != nil && knowsForm(given) && (h.noCopy == nil || !given.NeedsTierB()):
		h.use(h.formOf(given))
	default:
		runs := h.newFirstRuns()
		defer runs.close()
		h.chooseBy(runs)
	}
}

func (h *goTest) chooseBy(runs *firstRuns) {
	h.t.Helper()
	if cause := runs.obstacleToOneProcess(); cause != nil {
		h.useProcesses(cause)
	} else if !h.changed.Captured && !h.hasPlan() && h.settings.Seeds != settings.NoSeeds {
		h.together.HasSecondForm = true
		h.second = &hunt.SecondForm{Scenario: h.apart, Replaces: runs.isUnfit}
	}
}

// prefersProcesses reports whether the test has no copy, and so is better off with them. One that has asked for the stock runtime
// takes them only for faults that it would otherwise miss.
func (h *goTest) prefersProcesses() bool {
	if !errors.Is(h.noCopy, errStockAsked) {
		return h.noCopy != nil
	}
	given := h.givenRepro()
	hasByDefault := scenarios.HasStrongSeeds(h.apart) && !h.leavesOutKillsAndPauses()
	return hasByDefault || len(h.lost.Modes) > 0 || given != nil && given.NeedsTierB() || slices.ContainsFunc(savedPlans(h.t.Name()), needsTierB)
}

func (h *goTest) useProcesses(cause *obstacle) {
	h.t.Helper()
	h.cause = cause
	h.use(h.apart)
	h.test.Front.Seeds, h.test.Advice = min(h.test.Front.Seeds, seedsAsProcesses), h.advice()
	h.t.Log(printable.Sprintf("zootest: each client runs in a process of its own, because %s.", cause.text))
}

// use makes a form the one of the test.
func (h *goTest) use(form *scenarios.Scenario) {
	if form == h.scenario {
		return
	}
	h.scenario, h.settings, h.test.Scenarios = form, form.Settings, []*scenarios.Scenario{form}
	if !h.cacheable() {
		h.warnIfCached(testcache.Disable())
	}
}

// givenRepro returns the plan that is all that the test runs. It is nil if there is none, or if that cannot be read.
func (h *goTest) givenRepro() *hunt.Repro {
	if x := inlineFor(h.t.Name()); x != nil {
		return x.repro
	}
	if *planFlag == "" {
		return nil
	}
	r, _ := hunt.LoadRepro(givenPlan()) // running it reports the error
	return r
}

func needsTierB(file string) bool {
	r, err := hunt.LoadRepro(file)
	return err == nil && r.NeedsTierB()
}

func knowsForm(r *hunt.Repro) bool {
	_, isKnown := r.Processes()
	return isKnown
}

// formOf returns the form in which a plan was saved, if the test has that. In one process, a library that dials by itself fails any plan.
func (h *goTest) formOf(r *hunt.Repro) *scenarios.Scenario {
	switch wereProcesses, isKnown := r.Processes(); {
	case h.noCopy != nil && h.cause != nil && r.NeedsTierB():
		return h.apart
	case h.apart == nil || !isKnown || h.cause == ownDialer:
		return h.scenario
	case wereProcesses:
		return h.apart
	}
	return h.together
}

// lacksFormOf reports whether a plan needs processes, which cannot run here.
func (h *goTest) lacksFormOf(r *hunt.Repro) bool {
	wereProcesses, _ := r.Processes()
	return wereProcesses && h.noProcesses != nil
}

// describeWay returns the line of a pass that says what its kills did to the package variables that the runs change.
func (h *goTest) describeWay() []string {
	variables := strings.Join(h.changed.Variables, ", ")
	switch {
	case variables == "" || h.settings.Processes || h.settings.NoFaults || h.settings.Omits(settings.Kills):
		return nil
	case h.changed.IsShared():
		return []string{"Not tested: that a restart resets " + variables + ". The clients share memory, so they stayed in one process."}
	case h.second == nil:
		return nil
	}
	return []string{"Seeds with kills also ran with each client in a process of its own, because a restart resets " + variables + "."}
}

// notShared returns that line of a pass, if the clients were processes.
func (h *goTest) notShared() []string {
	if !h.settings.Processes {
		return nil
	}
	h.warnOfUnshared()
	return []string{"Not shared: each client was a process, so no captured or package variable was shared between clients, or with a property or a checker."}
}

// warnOfUnshared is needed because go test hides the log of a pass. A package variable may be meant for one process.
func (h *goTest) warnOfUnshared() {
	if !h.settings.Processes || !h.changed.IsShared() {
		return
	}
	kind, what := warnings.VariableNotShared, "a captured variable"
	if !h.changed.Captured {
		kind, what = warnings.PartlyTested, strings.Join(h.changed.OfTests, ", ")
	}
	const text = "the program changes %s, of which each client has its own copy; a check that relies on sharing that has seen nothing"
	h.warn(regression.Warning(kind, what, text, what))
}
