package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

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
	own      *worker.Pool
	close    func()
	captures func() *captures
	// asProcesses makes that run once. Its error is the reason why it has no verdict.
	asProcesses func() (*outcome.Outcome, error)

	inProcess  *outcome.Outcome // nil if that run could not be made
	neverDials bool             // the program only reads the addresses of the servers
}

// obstacle keeps the clients of a test from sharing a process.
type obstacle struct {
	text    string // completes "because"
	ofState bool   // it is package state
}

var ownDialer = &obstacle{text: "the program dials by itself, and so reaches no simulated server from one process"}

func (h *goTest) newFirstRuns(workers func() *exec.Cmd) *firstRuns {
	r := &firstRuns{goTest: h, own: newPool(1, workers)}
	r.own.Deadline, r.own.NoAudits = h.pool.Deadline, true
	stop := h.announceLongRun("the first run")
	r.close = func() {
		stop()
		r.own.Close()
	}
	r.captures = sync.OnceValue(func() *captures { return capturesOf(h.program) })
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

// obstacleToOneProcess returns nil unless the test works only as processes.
func (r *firstRuns) obstacleToOneProcess() *obstacle {
	o, err := r.own.RunFresh(calmTrial(r.together))
	if errors.Is(err, trial.ErrDeadline) { // the run may hang, and there is no time for another
		r.t.Fatalf("zootest: %v", err)
	}
	if err != nil || o.Setup != nil { // the hunt meets that too
		return nil
	}
	r.inProcess = o
	cause, isCertain := limitOfOneProcess(o), true
	if cause == nil {
		cause, isCertain = r.suspectState(), false
	}
	mayDialByItself := dialsOutside(o) || len(o.Findings()) > 0 && !hasDialed(o) // the second may have its addresses in its source
	if cause == nil && !mayDialByItself {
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
	capturesLocals := r.capturesLocals()
	fails := len(hunt.NotAccepted(apart, r.test.Patterns())) > 0
	if fails && capturesLocals || !isCertain && (fails || capturesLocals) {
		return nil
	}
	return cause
}

// capturesLocals reports whether the clients share a variable of a function. That is on purpose, so they may fail without it.
func (r *firstRuns) capturesLocals() bool {
	return !r.captures().areOfPackage(r.captures().misleading())
}

func hasMetPackageState(o *outcome.Outcome) bool {
	cause := limitOfOneProcess(o)
	return cause != nil && cause.ofState
}

// limitOfOneProcess returns what has left a run without a verdict, if processes do not meet that.
func limitOfOneProcess(o *outcome.Outcome) *obstacle {
	if scenarios.NeedsTierB(o) != "" {
		return &obstacle{text: "a goroutine waits for a mutex that is held across a blocking call"}
	}
	l, _ := o.Undecided()
	describe := func(what string) *obstacle {
		return &obstacle{fmt.Sprintf("%s %s (%s)", packageOf(l.Stack), what, strings.TrimSpace(l.Process+" "+l.Cause)), true}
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
		return &obstacle{"a goroutine in one process waits for something from before the run", true}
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
	return &obstacle{"the program has package state, and panics when it starts twice in one process", true}
}

// obstacleToProcesses says why no seed may run as processes, or returns "". It tries one only if some are certain to.
func (r *firstRuns) obstacleToProcesses(tries bool) string {
	switch names := r.captures().misleading(); {
	case buildSetting("-race") == "true":
		return "the test has -race"
	case testing.CoverMode() != "":
		return "the test has -cover"
	case len(names) > 0:
		return "they share " + strings.Join(names, ", ")
	case !tries:
		return ""
	}
	o, err := r.asProcesses()
	if err != nil {
		return err.Error()
	}
	for _, f := range hunt.NotAccepted(o, r.test.Patterns()) {
		if r.inProcess == nil || !breaks(r.inProcess, f.Rule) {
			return fmt.Sprintf("only as processes does a run without faults break %s (%s)", f.Rule, f.Message)
		}
	}
	return ""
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
