package zootest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/zootest/internal/testcache"
)

// A World has two forms: all clients in one process, and each in its own. Unless the setting processes says which, the test runs
//
//   - in both, if both work: every seed in one process, and some strong ones as processes too;
//   - as processes, if only that works;
//   - in one process otherwise.
//
// first_runs.go finds out what works.

// The default numbers of seeds. The strong ones find most bugs, and as processes a seed costs about four times as much.
const seedsWithStrongOnes, seedsAsProcesses = 100, 40

// clientModes are the faults that clients in one process get only in tier B.
var clientModes = []string{settings.Kills, settings.Pauses, settings.Clocks, settings.Slowness}

// way is how the clients of a test run.
type way struct {
	together    *scenarios.Scenario // the form that its settings give
	apart       *scenarios.Scenario // the second form; nil if there is no choice
	noProcesses error               // set if only that keeps the test from having a second form
	cause       *obstacle           // set if the seeds run only as processes, because of it
	second      *hunt.SecondForm    // set if they run in one process, and may run as processes too
	// replacesTierB says that processes run the saved plans which need tier B, because this is tier A and they work.
	replacesTierB bool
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
func (h *goTest) chooseWay(ctx context.Context, b blueprint, workers func() *exec.Cmd) {
	h.t.Helper()
	h.together = h.scenario
	if h.program != nil && scenarios.HasStrongSeeds(h.scenario) {
		h.test.Front.Seeds = min(h.test.Front.Seeds, seedsWithStrongOnes)
	}
	if b.asProcesses == nil || h.settings.Processes {
		return
	}
	if h.settings.Origin(processesSetting).Name != "" {
		h.stayInOneProcess(b, "the setting processes is false")
		return
	}
	h.apart, h.noProcesses = b.secondForm(h.t)
	given := h.givenRepro()
	switch {
	case h.noProcesses != nil:
		h.stayInOneProcess(b, h.noProcesses.Error())
	case os.Getenv(hunt.PlansEnv) != "" || ctx.Err() != nil || interrupted.Load():
	case given != nil && knowsForm(given):
		h.use(h.formOf(given))
	default:
		runs := h.newFirstRuns(workers)
		defer runs.close()
		h.chooseBy(runs, b)
	}
}

func (h *goTest) chooseBy(runs *firstRuns, b blueprint) {
	h.t.Helper()
	if cause := runs.obstacleToOneProcess(); cause != nil {
		h.useProcesses(cause)
		h.replacesTierB = !guest.Exact
		return
	}
	h.replacesTierB = !guest.Exact && slices.ContainsFunc(savedPlans(h.t.Name()), needsTierB) && runs.obstacleToProcesses(true) == ""
	if h.hasPlan() || h.settings.Seeds == settings.NoSeeds {
		return
	}
	has := h.seedsOfBothForms()
	if why := runs.obstacleToProcesses(has != nil); why != "" {
		h.stayInOneProcess(b, why)
		if !runs.capturesLocals() {
			h.second = &hunt.SecondForm{Scenario: h.apart, Replaces: hasMetPackageState}
		}
		return
	}
	h.second = &hunt.SecondForm{Scenario: h.apart, Has: has, Replaces: runs.isUnfit, Required: has != nil && h.asksForClientFaults(b)}
	h.test.Advice.Restarts = advice.Restarts
}

// seedsOfBothForms selects those that have faults which one process lacks. It returns nil if there are none.
func (h *goTest) seedsOfBothForms() func(seed uint64) bool {
	switch x := h.apart.Settings; {
	case guest.Exact || x.NoFaults:
		return nil
	case slices.ContainsFunc(clientModes, x.Has), h.hasDefaultClientFaults() && x.Has(settings.Thorough):
		return func(uint64) bool { return true }
	case h.hasDefaultClientFaults(): // as many as in other languages
		return defaults.IsStrongSeed
	}
	return nil
}

func (h *goTest) hasDefaultClientFaults() bool {
	x := h.apart.Settings
	return scenarios.HasStrongSeeds(h.apart) && !(x.Omits(settings.Kills) && x.Omits(settings.Pauses))
}

// asksForClientFaults reports whether the test's own source does. A variable or a flag speaks to many tests.
func (h *goTest) asksForClientFaults(b blueprint) bool {
	x, _ := settings.Request{From: settings.GoTest}.With(settings.Everything, h.entries...).Resolve(b.asked) // prepare has checked them
	return slices.ContainsFunc(clientModes, x.Has) && !h.settings.NoFaults
}

func (h *goTest) stayInOneProcess(b blueprint, why string) {
	if guest.Exact {
		return
	}
	const remedy = "run this test with zoobreak test"
	h.test.Advice.Restarts = fmt.Sprintf("its clients stay in one process, because %s; %s", why, remedy)
	if h.asksForClientFaults(b) {
		h.warnOfLostMode("faults of clients", "Pauses, Kills, Clocks and Slowness are left out, because "+why+": "+remedy)
	}
}

func (h *goTest) useProcesses(cause *obstacle) {
	h.t.Helper()
	h.cause = cause
	h.use(h.apart)
	h.test.Front.Seeds, h.test.Advice.Restarts = min(h.test.Front.Seeds, seedsAsProcesses), advice.Restarts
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
	case h.replacesTierB && r.NeedsTierB():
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

// describeWay returns the line of a pass that has used both forms.
func (h *goTest) describeWay() []string {
	if h.second == nil || h.second.Has == nil {
		return nil
	}
	which := "For restarts and pauses, some seeds"
	if asked := slices.DeleteFunc(slices.Clone(clientModes), func(mode string) bool { return !h.apart.Settings.Has(mode) }); len(asked) > 0 {
		which = "For " + strings.Join(asked, " and ") + ", all seeds"
	}
	return []string{which + " also ran with each client in a process of its own."}
}
