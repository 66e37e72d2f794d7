package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// secondHunt repeats a test with the other value of the setting processes, because the first could have no verdict.
type secondHunt struct {
	asProcesses bool
	// cause is set if the test must not pass so: it says what keeps its clients from sharing a process.
	cause string
}

// entries has the value that overrides all others. A nil secondHunt has none.
func (s *secondHunt) entries() []settings.Entry {
	if s == nil {
		return nil
	}
	return []settings.Entry{{Name: processesSetting, Value: fmt.Sprint(s.asProcesses), Source: settings.Option, Spelling: "-zoobreak." + processesSetting}}
}

// flags is entries for workers and printed commands.
func (s *secondHunt) flags() (all []string) {
	for _, e := range s.entries() {
		all = append(all, e.Spelling+"="+e.Value)
	}
	return all
}

// mayUseProcesses reports whether the test could have that setting, and nobody has given it any value.
func (h *goTest) mayUseProcesses() bool {
	return h.settings.Facts&settings.GoProgram != 0 && h.settings.Origin(processesSetting).Name == ""
}

// otherWay returns the hunt that takes the place of a result, or nil.
func (h *goTest) otherWay(r *regression.Result, err error) *secondHunt {
	h.t.Helper()
	if h.second != nil || slices.ContainsFunc(r.Plans, func(p regression.Plan) bool { return p.Decides }) {
		return nil
	}
	if origin := h.settings.Origin(processesSetting); h.settings.Processes && origin.Source.IsShared() {
		return h.stayInProcess(origin, refusalIn(r, err))
	}
	failsAnyway := err == nil && r.Seeds != nil && r.Seeds.Verdict.Status != verdict.Pass
	if !h.mayUseProcesses() || !failsAnyway || h.early != "" || interrupted.Load() {
		return nil
	}
	return h.continueAsProcesses(r)
}

// stayInProcess takes back a value that was meant for many tests, if there is a refusal.
func (h *goTest) stayInProcess(origin settings.Entry, refusal *history.SetupError) *secondHunt {
	if refusal == nil {
		return nil
	}
	h.warn(reports.Warning{Warning: origin.Ignored(refusal.What() + "; this test stays in one process")})
	return &secondHunt{}
}

// refusalIn returns the call by which a client has needed the memory of others, or nil.
func refusalIn(r *regression.Result, err error) (refusal *history.SetupError) {
	all := []error{err}
	for _, p := range r.Plans {
		all = append(all, p.Err)
	}
	if !errors.As(errors.Join(all...), &refusal) || refusal.Kind != goclient.CannotCross {
		return nil
	}
	return refusal
}

// ofSharedProcess are the limits that clients do not meet in processes of their own.
var ofSharedProcess = []history.LimitKind{history.HeldByKilled, history.SharedState, history.SharedConnection, history.OutsideSimulation}

func (h *goTest) continueAsProcesses(r *regression.Result) *secondHunt {
	h.t.Helper()
	cause, needsDial := whyNotInProcess(r)
	if cause == "" {
		return nil
	}
	if err := trap.Available(); err != nil {
		h.t.Log(printable.Sprintf("zootest: %s. The setting processes would give each client a process of its own, but %v.", cause, err))
		return nil
	}
	next := &secondHunt{asProcesses: true, cause: cause}
	if needsDial && !h.dialsIn(next, seedToProbe(r)) {
		return nil
	}
	r.Discard()
	h.t.Log(printable.Sprintf("zootest: %s. The hunt continues with each client in a process of its own.", cause))
	return next
}

// dialsIn reports whether a client dials in one run as processes. If none does, as when a program only reads the addresses or
// fails before it connects, the first hunt has lacked no connection, and its verdict stands. So it does if the run is refused.
func (h *goTest) dialsIn(next *secondHunt, seed scenarios.Seed) bool {
	plan, err := h.scenario.DrawSeed(seed)
	if err != nil {
		return false
	}
	plan.Faults, plan.Lasting = nil, nil // a dial that a fault holds up leaves no fact
	pool := newPool(1, command(h.t.Name(), next.flags()...))
	defer pool.Close()
	o, err := pool.RunFresh(trial.New(h.scenario.Name, trial.Source{Plan: plan.JSON()}, trial.History))
	if err != nil || o.Setup != nil || o.History == nil {
		return false
	}
	return slices.ContainsFunc(o.History.Facts, func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client > 0 })
}

// seedToProbe returns that of the chief finding, if there is one, because a program may dial only for some seeds.
func seedToProbe(r *regression.Result) scenarios.Seed {
	label := "1"
	if len(r.Findings) > 0 && r.Findings[0].Plan != nil {
		label = r.Findings[0].Plan.Seed
	}
	seed, _ := scenarios.ParseSeed(label) // after an error, any seed will do
	return seed
}

// whyNotInProcess returns "" unless the seeds have failed only because the clients were in one process. NeedsDial says
// that this is true only if they dial by themselves, which no run in one process shows.
func whyNotInProcess(r *regression.Result) (cause string, needsDial bool) {
	found := slices.Clone(r.Others)
	for _, f := range r.Findings {
		found = append(found, f.Found)
	}
	dialsOutside := func(w history.Warning) bool {
		return w.Kind == warnings.DialsOutside.Kind && w.Subject == warnings.DialsOutside.Subject
	}
	hasConnected := func(f hunt.Found) bool {
		return f.Outcome == nil || !slices.ContainsFunc(f.Outcome.Warnings, dialsOutside)
	}
	isOfSharing := func(u hunt.Undecided) bool { return slices.Contains(ofSharedProcess, u.Limit.Kind) }
	isSkip := func(w reports.Warning) bool { return w.Kind == warnings.ProgramSkipped }
	switch i := slices.IndexFunc(r.Seeds.Undecided, isOfSharing); {
	case slices.ContainsFunc(found, hasConnected):
	case len(found) == 0 && slices.ContainsFunc(r.Warnings, isSkip): // the test has not failed: see skipIfAsked
	case i >= 0:
		return describeSharing(r.Seeds.Undecided[i]), len(found) > 0
	case len(found) > 0 || slices.ContainsFunc(r.Warnings, func(w reports.Warning) bool { return dialsOutside(w.Warning) }):
		return "the runs have no verdict, because " + warnings.DialsOutside.Message, true
	}
	return "", false
}

func describeSharing(u hunt.Undecided) string {
	what := "keeps state that all clients in one process share"
	if u.Limit.Kind == history.OutsideSimulation {
		what = "has a goroutine or a timer from before the run, which the clients in one process share"
	}
	return fmt.Sprintf("the runs have no verdict, because %s %s (%s)", packageOf(u.Limit.Stack), what, strings.TrimSpace(u.Limit.Process+" "+u.Limit.Cause))
}

// packageOf names the innermost package of a stack that is neither Go's nor the simulator's.
func packageOf(stack []history.Site) string {
	i := slices.IndexFunc(stack, func(s history.Site) bool { return s.Origin == history.InLibrary || s.Origin == history.InTest })
	if i < 0 {
		return "some package"
	}
	return "package " + cmp.Or(stack[i].Package, stack[i].Function)
}

// demandSetting keeps a test from passing in a way that its author has not chosen: its checks may rely on shared variables.
func (h *goTest) demandSetting() {
	h.t.Helper()
	if h.second != nil && h.second.cause != "" && !h.t.Failed() {
		h.t.Errorf("zootest: the test has no verdict in one process, and nothing fails as processes. "+
			"If its checks need no variable that clients share, add the option %s.", processesOption)
	}
}

// isOfProcesses reports whether a plan was found with the setting.
func isOfProcesses(plan string) bool {
	r, err := hunt.LoadRepro(plan)
	return err == nil && hasProcesses(r)
}

func hasProcesses(r *hunt.Repro) bool { return r.Settings[processesSetting] == "true" }

// needsProcesses reports whether this hunt must leave a saved plan to a second one.
func (h *goTest) needsProcesses(plan string) bool { return h.mayUseProcesses() && isOfProcesses(plan) }

// isGivenPlanOfProcesses is needsProcesses for a plan that is all that the test runs.
func (h *goTest) isGivenPlanOfProcesses() bool {
	if x := inlineFor(h.t.Name()); x != nil {
		return h.mayUseProcesses() && hasProcesses(x.repro)
	}
	return *planFlag != "" && h.needsProcesses(givenPlan())
}

// warnOfPlansOfProcesses names the saved plans that no second hunt runs.
func (h *goTest) warnOfPlansOfProcesses() {
	for _, file := range savedPlans(h.t.Name()) {
		if h.needsProcesses(file) {
			h.warn(regression.Warning(warnings.PlanUntested, file, "%s was not run: it needs the option %s", file, processesOption))
		}
	}
}
