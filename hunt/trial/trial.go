package trial

import (
	"encoding/json"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Trial asks for one run.
type Trial struct {
	Purpose Purpose
	Of      Profile
	Source
	Keep Evidence
	Mode Mode

	// Fresh asks for a new process and no snapshot, even if the purpose does not.
	Fresh bool
	// Accepted are the test's acceptances. A finding keeps the name of an accepted defect only if its call sites confirm that.
	Accepted []string
	// These are as in worker.Request.
	Until  uint64
	Shared time.Duration
	Look   *divergence.Window
	Saved  *outcome.Outcome
}

// Source gives the plan of a trial: Plan if it is set, or else that of Try, or else that of Seed.
type Source struct {
	Plan     json.RawMessage
	Try      *planner.Try
	Seed     scenarios.Seed
	Bugs     []string       // are added to those of the plan
	Schedule guest.Schedule // of a plan that is drawn
}

// Evidence is a set of the things that a run can keep beside its verdict. Unless explained, each is as in worker.Request.
type Evidence uint32

// The kinds of evidence.
const (
	History Evidence = 1 << iota
	HistoryOfFailure
	Trace
	CallSites
	ProcessSites
	Output
	Sample
	States
	Asked
	Code
	CrashPoints
	SecondPlan
	Observation     // what the planner learns from a run that is judged
	FullObservation // the same with hooks that can change the timing
	Clues           // by which shrinking plans its runs
	Timetable       // likewise
	BeforeHunt      // a hunt will follow on the same worker, whose audits then cover this run too
)

// Has reports whether e includes all of other.
func (e Evidence) Has(other Evidence) bool { return e&other == other }

// If returns e, or the empty set.
func (e Evidence) If(wanted bool) Evidence {
	if wanted {
		return e
	}
	return 0
}

// Mode is an unusual way to run a plan, which answers a question about the test.
type Mode string

// The modes.
const (
	ReviveKilled Mode = "revive-killed" // killed incarnations may wind down some time after the faults
	KeepRunning  Mode = "keep-running"  // no client is stopped before the others
	SecondRun    Mode = "second-run"    // the plan runs twice in one process, and the second outcome is the result
	EraseData    Mode = "erase-data"    // see scenarios.Options.EraseData
)

// For returns the same trial with another purpose.
func (t Trial) For(p Purpose) Trial {
	t.Purpose = p
	return t
}

// Startup names the start-up that the plan shares with others. It is zero unless the trial has a plan with a root.
func (t Trial) Startup() tape.Key {
	if p, err := scenarios.ParsePlan(t.Plan); err == nil && p.Root != nil {
		return tape.Key{Scenario: t.Of.Name, Root: p.Root.Noise}
	}
	return tape.Key{}
}

// WithoutFaults returns a copy of a plan that has none.
func WithoutFaults(p *scenarios.Plan) *scenarios.Plan {
	calm := *p
	calm.Faults, calm.Lasting = []fault.Clause{}, nil
	return &calm
}

// Draw draws the plan of a try in this process. It returns nil if the seed has no such run.
func (from Source) Draw(s *scenarios.Scenario) (*scenarios.Plan, error) {
	var branches []scenarios.Branch
	if !from.Try.OfRoot {
		branches = from.Seed.Branches
	}
	p, err := scenarios.PlanOf(s, *from.Try, branches, from.Bugs)
	Schedule(s, p, from.Schedule)
	return p, err
}

// Schedule gives a plan, which may be nil, an order of goroutines if its scenario has any.
func Schedule(s *scenarios.Scenario, p *scenarios.Plan, order guest.Schedule) {
	if p != nil && s.HasInProcessGuests() {
		p.Schedule = order
	}
}
