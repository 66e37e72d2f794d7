package judge

import (
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Question asks for a control run: the plan of a run, changed in one way.
type Question struct {
	Change Change
	Nth    int // tells the questions with one change apart; for UntilExit it is the index of the step

	Provoked []string           // of WithProvoked, RealTimes and LaterDate: the exceptions that the history does not excuse
	Checkout *recorded.Checkout // of RealTimes and LaterDate
	Wait     habits.Wait        // of Learning
	Repeats  int                // of AwaitRest and CalmAsLong: how many are too many
}

// Change is how a control run differs.
type Change uint8

// The changes.
const (
	DescribePlan Change = iota // it needs no run, and is answered by Answer.Plan

	WithProvoked // the same run, with a history that marks some exceptions as provoked
	RealTimes    // files have their real times, and so the date is later
	LaterDate    // only that date
	AwaitRest    // all programs go on for long after the faults
	AllRunning   // no client is stopped before the others
	NoPauses     // without the pauses that the test has not asked for
	OnPrevious   // all processes run the previous version throughout
	OnOwn        // likewise with their own
	UntilExit    // one graceful restart waits for the exit, in place of SIGKILL
	Revived      // killed Go functions may finish what they were doing
	ResetAlways  // the user's package variables get their first values again, between all steps
	ResetAtKills // only at each kill
	CallSites    // the same run, which records them

	// These have no faults.
	NoFaults    // it keeps its history
	CalmAsLong  // AwaitRest without the faults
	Observed    // it observes how programs end
	Learning    // it goes on for long, and observes what they keep doing
	OtherTiming // Nth chooses that
	OwnStart    // likewise, and it shares no start-up
	FirstStart  // a plan of the same scenario, in a new process
	SecondStart // that plan, after one run in the same process
)

// Answer is what a control run has shown.
type Answer struct {
	Question
	Outcome *outcome.Outcome // nil if the run could not be made
	Open    OpenPoints
	// OnlyPrevious says that it has run only the previous version, whose own bugs fail no test.
	OnlyPrevious bool

	// These are observed by Observed and Learning.
	Habits      []habits.Habit
	FiniteCalls []string
	Finishes    []silence.Finish

	Plan *PlanFacts // of DescribePlan; nil if the worker that was to draw the plan is lost
}

// reachedEnd reports whether all that the run lacks would also be lacking after more time.
func (a Answer) reachedEnd() bool {
	o := a.Outcome
	if o == nil || a.Open.EndedEarly || o.EndedBy != nil || o.Setup != nil {
		return false
	}
	return !hasCheck(o, runchecks.TierCheck) && !hasCheck(o, runchecks.RunChecker) // some runs end before their history is judged
}

// isConclusive adds that all its checks were decided.
func (a Answer) isConclusive() bool { return a.reachedEnd() && a.Outcome.Verdict != outcome.Unknown }

// shows reports whether the run has a finding with the same signature.
func (a Answer) shows(f outcome.Finding) bool {
	if a.Outcome == nil {
		return false
	}
	_, found := a.Outcome.Find(f.Signature)
	return found
}

// PlanFacts is what the rows need to know of a plan.
type PlanFacts struct {
	Habits  *habits.Wait // nil unless the run has waited for them
	Clients int          // that are not idle
	// HasTwoVersions says that the user has named a previous version, and StartsOnPrevious that the plan begins with it.
	HasTwoVersions, StartsOnPrevious bool
	HasUnaskedPauses                 bool
}

// OpenPoints are what a run leaves open, and only its history shows. That stays in the process which made the run.
type OpenPoints struct {
	EndedEarly bool `json:"ended_early,omitempty"`
	// Tasks are the exceptions in threads that are excused unless they need faults. HasFaults says that a fault may be why.
	Tasks     []string `json:"tasks,omitempty"`
	HasFaults bool     `json:"has_faults,omitempty"`
	// Cache is set if a run that passes has read a file that may contain a real time.
	Cache *SuspectCache `json:"cache,omitempty"`
	// Logged warns of the programming errors that a run without findings has logged after a fault.
	Logged []history.Warning `json:"logged,omitempty"`
	// Repeats is programs.FinalRepeats for a run with faults, and PeakWrites is programs.PeakWrites for one without.
	Repeats    int `json:"repeats,omitempty"`
	PeakWrites int `json:"peak_writes,omitempty"`
}

// Subject is a run that Decide has ruled on, with what the runner knows of it.
type Subject struct {
	Outcome *outcome.Outcome
	Open    OpenPoints

	// IsRecheck says that a saved history was judged, and nothing ran. IsWhole is false then, and for a run that was stopped on purpose.
	IsRecheck, IsWhole bool
	// OfSeed says that it is part of a search, and OfSavedPlan that it is the first run of such a plan.
	OfSeed, OfSavedPlan bool
	HasPlan             bool // that was known before the run
	IsControl           bool // it has one of the changes that are no part of a plan
	Reused              bool // its process had run something before
	KilledGuests        bool // it has ended an incarnation of a Go function
	HasSecondForm       bool // the test can also run its clients as processes

	Accepted []string
	Expected Selection
}
