package hunt

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Undecided counts the runs that one limit of the simulator has left without a verdict.
type Undecided struct {
	Limit history.Limit `json:"limit"`
	Runs  int           `json:"runs"`
	// Scenario and Seed name the first of these runs. Failure is what went wrong in it, unless the limit itself ended it.
	Scenario string           `json:"scenario"`
	Seed     scenarios.Seed   `json:"seed"`
	Failure  *outcome.Finding `json:"failure,omitempty"`
}

// undecidedOf returns nil unless a limit has left a run undecided.
func undecidedOf(j job, o *outcome.Outcome) *Undecided {
	l, ok := o.Undecided()
	if !ok {
		return nil
	}
	u := &Undecided{Limit: l, Runs: 1, Scenario: j.first.Of.Name, Seed: j.seed}
	if len(o.Doubts) > 0 {
		u.Failure = &o.Doubts[0].Finding
	}
	return u
}

// hopelessRuns is how many runs in a row, from the first, must be undecided for one reason to end a hunt.
const hopelessRuns = 3

// noteUndecided announces the first run without a verdict, and counts those that share its reason. Without guests a
// checker's budget is the usual reason, and the next seed may well be decided.
func (h *hunt) noteUndecided(of trial.Profile, o *outcome.Outcome) {
	if o.Verdict != outcome.Unknown {
		return
	}
	if h.firstUndecided == nil {
		if h.firstUndecided = o; h.Listen.Undecided != nil {
			h.Listen.Undecided(o)
		}
	}
	first, firstLimited := h.firstUndecided.Undecided()
	l, limited := o.Undecided()
	sameLimit := limited && firstLimited && l.Same(first) && l.Kind != history.SharedConnection // see withoutSharing
	if sameLimit || !limited && of.Processes && scenarios.Shape(o.Reason) == scenarios.Shape(h.firstUndecided.Reason) {
		h.likeFirst++
	}
}

// maxUndecided bounds the limits that a summary names.
const maxUndecided = 3

func (s *Summary) addUndecided(u *Undecided) {
	if u == nil {
		return
	}
	if i := slices.IndexFunc(s.Undecided, func(v Undecided) bool { return v.Limit.Same(u.Limit) }); i >= 0 {
		s.Undecided[i].Runs++
	} else if len(s.Undecided) < maxUndecided {
		s.Undecided = append(s.Undecided, *u)
	}
}

// Lines returns the cause, the place, the remedy and the failure, for people.
func (u Undecided) Lines() []string {
	runs := fmt.Sprintf("%d runs are", u.Runs)
	if u.Runs == 1 {
		runs = "1 run is"
	}
	lines := []string{
		fmt.Sprintf("%s undecided because of a limit of the simulator, first seed %v of %s", runs, u.Seed, u.Scenario),
		"  Cause:    " + u.Limit.What(),
	}
	if len(u.Limit.Stack) > 0 {
		lines = append(lines, "  Place:    "+u.Limit.Place().String())
	}
	lines = append(lines, "  Remedy:   "+u.Limit.Remedy)
	if u.Failure != nil {
		lines = append(lines, fmt.Sprintf("  Symptom:  %s: %.300s", u.Failure.Rule, u.Failure.Message))
	}
	if u.Limit.Kind == history.OutsideSimulation {
		lines = append(lines, realProcessSteps...)
	}
	return lines
}

// realProcessSteps are for a library whose goroutine from init cannot be turned off.
var realProcessSteps = []string{
	"  Such a goroutine serves all guests at once, so it cannot share the clock, the pauses or the kill of one. In a real process it does.",
	`  For zootest.Hunt, add the option zootest.Setting("processes", "true"). For any other test:`,
	"    1. Move the program's function into a main package, such as ./cmd/client. Drop p.Dial, and loop forever in place of p.Running().",
	`    2. Replace p.Servers() with strings.Split(os.Getenv("ZOOKEEPER"), ",").`,
	`    3. Print each declaration as a line, such as fmt.Println("zoobreak: acquired"); docs/checks.md lists them.`,
	"    4. go build -o client ./cmd/client && zoobreak hunt -- ./client",
}

// limitNotes are the caveats of a finding whose run has also reached limits. They give no remedy: a library often only
// probes for a feature, as Netty does for UDP_SEGMENT, and its user can change nothing about that. For the same reason a call
// that a process did without is worth a note only if that process fails soon after it.
func limitNotes(o *outcome.Outcome, f outcome.Finding) []string {
	for i := 0; o != nil && i < len(o.Limits); i++ {
		if l := o.Limits[i]; l.Kind != history.RealInput && (!l.Tolerated || failsSoonAfter(o.History, f, l)) {
			return []string{fmt.Sprintf("This run also reached a limit of the simulator, which does not appear to be the cause: %s.", l.What())}
		}
	}
	return nil
}

// failsSoonAfter reports whether the evidence has a failure of the process that reached a limit, right after that.
func failsSoonAfter(log *history.Log, f outcome.Finding, l history.Limit) bool {
	return log != nil && slices.ContainsFunc(log.Facts, func(x history.Fact) bool {
		isFailure := x.Guest != nil && x.Guest.Failure != nil && slices.Contains(f.Evidence, x.Seq)
		isOwn := l.Process == history.ClientName(x.Client) || l.Process == log.HostName(x.Client)
		return isFailure && isOwn && l.At <= x.At && x.At.Sub(l.At) <= held.Reaction
	})
}

// withoutSharing tries a run that a shared connection has left undecided again, with only one of its clients. The seed
// chooses which. A finding that shows then takes the place of the run.
func (h *hunt) withoutSharing(j job, run judgedRun) judgedRun {
	if l, ok := run.Outcome.Undecided(); !ok || l.Kind != history.SharedConnection || run.Plan == nil || run.Plan.Clients < 2 {
		return run
	}
	solo := *run.Plan
	solo.Idle = nil
	for client := range solo.Clients {
		if uint64(client) != j.seed.Root%uint64(solo.Clients) {
			solo.Idle = append(solo.Idle, client+1)
		}
	}
	x, err := h.runner.Run(j.first.Of.Trial(trial.Baseline, &solo, 0))
	if err != nil || len(NotAccepted(x.Outcome, h.acceptedIn(j.first.Of.Name))) == 0 {
		return run // an error does not cost the run its result; the next run will meet it again
	}
	return judgedRun{Answer: x.Answer, Plan: &solo, Pattern: run.Pattern}
}
