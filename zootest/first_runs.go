package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// firstRuns show in which forms a test works. They are seed 1 without its faults, whichever seeds follow, so that all shards choose
// alike. They have a worker of their own, and none of their findings is reported.
type firstRuns struct {
	*goTest
	own   *worker.Pool
	close func()
	// asProcesses makes that run once. Its error is the reason why it has no verdict.
	asProcesses func() (*outcome.Outcome, error)

	inProcess  *outcome.Outcome
	neverDials bool // the program only reads the addresses of the servers
}

// obstacle keeps the clients of a test from sharing a process.
type obstacle struct {
	text string // completes "because"
}

var ownDialer = &obstacle{text: "the program dials by itself, and so reaches no simulated server from one process"}

func (h *goTest) newFirstRuns(flags ...string) *firstRuns {
	r := &firstRuns{goTest: h, own: newPool(1, h.command(flags...))}
	r.own.Deadline, r.own.NoAudits = h.pool.Deadline, true
	stop := h.announceLongRun("the first run")
	r.close = func() {
		stop()
		r.own.Close()
	}
	r.asProcesses = sync.OnceValues(r.runAsProcesses)
	return r
}

// calmTrial returns the trial of a short seed without its faults.
func calmTrial(s *scenarios.Scenario, idle ...int) trial.Trial {
	short := *s
	short.Settings.Remove(settings.Thorough)
	short.Settings.Without = append(slices.Clip(s.Settings.Without), settings.Thorough, settings.Kills, settings.Pauses)
	plan := trial.WithoutFaults(short.Draw(1))
	plan.Idle = idle
	return trial.ProfileOf(s).Trial(trial.Baseline, plan, trial.History)
}

func (r *firstRuns) runAsProcesses() (*outcome.Outcome, error) {
	o, err := r.own.RunFresh(calmTrial(r.apart))
	switch {
	case err != nil:
		return nil, fmt.Errorf("the test cannot run as processes: %w", err)
	case o.Setup != nil:
		return nil, fmt.Errorf("the test cannot run as processes: %s", o.Setup.What())
	case o.Verdict == outcome.Unknown:
		return nil, fmt.Errorf("a run as processes has no verdict: %s", o.Reason)
	}
	return o, nil
}

// runInOneProcess reports whether that run could be made. If not, the hunt meets the same cause.
func (r *firstRuns) runInOneProcess(together *scenarios.Scenario) bool {
	o, err := r.own.RunFresh(calmTrial(together))
	if errors.Is(err, trial.ErrDeadline) { // the run may hang, and there is no time for another
		r.t.Fatalf("zootest: %v", err)
	}
	if err != nil || o.Setup != nil {
		return false
	}
	r.inProcess, r.changed, r.reachesTest = o, o.Memory, o.Memory.ReachesTest
	return true
}

// lookForSharing finds out what the clients of a test that asks for processes would share without them.
func (h *goTest) lookForSharing(b blueprint) {
	together, err := b.fitted(h.t, processesEntry(false))
	if err != nil {
		return
	}
	runs := h.newFirstRuns("-zoobreak." + processesSetting + "=false")
	defer runs.close()
	runs.runInOneProcess(together.scenario)
}

// obstacleToOneProcess returns nil unless the test is to run only as processes.
func (r *firstRuns) obstacleToOneProcess() *obstacle {
	if !r.runInOneProcess(r.together) || r.changed.Captured {
		return nil
	}
	o := r.inProcess
	cause, isCertain := limitOfOneProcess(o), true
	if cause == nil {
		cause, isCertain = r.suspectState(), false
	}
	mayDialByItself := r.noCopy != nil && (dialsOutside(o) || len(o.Findings()) > 0 && !hasDialed(o)) // its source may have the addresses
	if cause == nil && !mayDialByItself && !r.prefersProcesses() {
		return nil
	}
	apart, err := r.asProcesses()
	if err != nil {
		return nil
	}
	if mayDialByItself && hasDialed(apart) {
		return ownDialer
	}
	r.neverDials = dialsOutside(o)
	failures := hunt.NotAccepted(apart, r.test.Patterns())
	switch {
	case cause != nil && (isCertain || len(failures) == 0):
		return cause
	case !r.prefersProcesses() || slices.ContainsFunc(failures, func(f outcome.Finding) bool { return !breaks(o, f.Rule) }):
		return nil
	}
	return &obstacle{"there is no deterministic copy of this test: " + r.whyStock()}
}

// limitOfOneProcess returns what has left a run without a verdict, if processes do not meet that.
func limitOfOneProcess(o *outcome.Outcome) *obstacle {
	if scenarios.NeedsTierB(o) != "" {
		return &obstacle{text: "a goroutine waits for a mutex that is held across a blocking call"}
	}
	l, _ := o.Undecided()
	describe := func(what string) *obstacle {
		return &obstacle{fmt.Sprintf("%s %s (%s)", packageOf(l.Stack), what, strings.TrimSpace(l.Process+" "+l.Cause))}
	}
	switch l.Kind {
	case history.HeldByKilled, history.SharedState, history.SharedConnection:
		return describe("keeps state that all clients in one process share")
	case history.OutsideSimulation:
		return describe("has a goroutine or a timer from before the run, which the clients in one process share")
	}
	return nil
}

// packageOf names the innermost package of a stack that is neither Go's nor the simulator's.
func packageOf(stack []history.Site) string {
	i := slices.IndexFunc(stack, func(s history.Site) bool { return s.Origin == history.InLibrary || s.Origin == history.InTest })
	if i < 0 {
		return "some package"
	}
	return "package " + cmp.Or(stack[i].Package, stack[i].Function)
}

// suspectState returns the package state that may explain a failure in one process. A panic is suspect only if one client has it
// when it starts a second time: a check of what several clients share does not.
func (r *firstRuns) suspectState() *obstacle {
	if breaks(r.inProcess, string(history.TimeStuck)) {
		return &obstacle{"a goroutine in one process waits for something from before the run"}
	}
	if names := r.changed.Variables; len(names) > 0 && len(hunt.NotAccepted(r.inProcess, r.test.Patterns())) > 0 {
		return &obstacle{"in one process the clients share " + strings.Join(names, ", ")}
	}
	if !breaks(r.inProcess, string(history.GuestPanicked)) {
		return nil
	}
	var others []int
	for client := 2; client <= r.together.Clients; client++ {
		others = append(others, client)
	}
	twice := calmTrial(r.together, others...)
	twice.Mode = trial.SecondRun
	if o, err := r.own.RunFresh(twice); err != nil || !breaks(o, string(history.GuestPanicked)) {
		return nil
	}
	return &obstacle{"the program has package state, and panics when it starts twice in one process"}
}

// isUnfit reports whether a later run has met an obstacle that the first did not.
func (r *firstRuns) isUnfit(o *outcome.Outcome) bool {
	return limitOfOneProcess(o) != nil || dialsOutside(o) && !r.neverDials
}

func breaks(o *outcome.Outcome, rule string) bool {
	return slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool { return f.Rule == rule })
}

func dialsOutside(o *outcome.Outcome) bool {
	return slices.ContainsFunc(o.Warnings, warnings.DialsOutside.Same)
}

func hasDialed(o *outcome.Outcome) bool {
	return o.History != nil && slices.ContainsFunc(o.History.Facts, func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client > 0 })
}
