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

// Trial asks for one run. Its JSON is what a worker gets.
type Trial struct {
	Purpose Purpose `json:"-"`
	Of      Profile `json:"scenario"`
	Source
	Keep Evidence `json:"keep,omitempty"`
	Mode Mode     `json:"mode,omitempty"`
	// Variation is set in a trial with the purpose Rerun.
	Variation scenarios.Variation `json:"variation,omitzero"`

	// Fresh asks for a new process and no snapshot, even if the purpose does not.
	Fresh bool `json:"fresh,omitempty"`
	// Accepted are the test's acceptances. A finding keeps the name of an accepted defect only if its call sites confirm that.
	Accepted []string `json:"-"`
	// These are as in scenarios.Options.
	Until  uint64             `json:"until,omitempty"`
	Shared time.Duration      `json:"shared_ns,omitempty"`
	Look   *divergence.Window `json:"look,omitempty"`
	// Saved, if set, is a saved run of the plan, with its history. It is checked again, and nothing is run.
	Saved *outcome.Outcome `json:"saved,omitempty"`
}

// New returns a trial that is part of no hunt, for a scenario that the worker finds by its name.
func New(scenario string, from Source, keep Evidence) Trial {
	return Trial{Purpose: Direct, Of: Profile{Name: scenario}, Source: from, Keep: keep}
}

// Order is a trial with what its runner adds for the worker. Its Fresh decides the process.
type Order struct {
	Trial
	// Loops are the signatures of busy loops that other runs had. The watchdog reports these without its usual patience.
	Loops    []string  `json:"loops,omitempty"`
	Deadline time.Time `json:"-"` // if set, the run ends then with ErrDeadline
	Last     bool      `json:"-"` // its worker will not be reused
}

// Source gives the plan of a trial: Plan if it is set, or else that of Try, or else that of Seed.
type Source struct {
	Plan     json.RawMessage `json:"plan,omitempty"`
	Try      *planner.Try    `json:"try,omitempty"`
	Seed     scenarios.Seed  `json:"seed,omitzero"`
	Bugs     []string        `json:"bugs,omitempty"`    // are added to those of the plan
	Schedule guest.Schedule  `json:"schedule,omitzero"` // of a plan that is drawn
}

// Evidence is a set of the things that a run can keep beside its verdict.
type Evidence uint32

// The kinds of evidence.
const (
	History          Evidence = 1 << iota // and the plan
	HistoryOfFailure                      // the same if the run fails, so that a slow run need not be repeated for its timeline
	Trace                                 // a line for every event
	CallSites                             // where Go programs made the requests in the history
	ProcessSites                          // the same for Java and Python; it reads the processes, so it is only for a repeated run
	Output                                // each line of real processes goes to the pool's Output as it is written
	Sample                                // the models search only a few of the runs that pass: see scenarios.Options.CrossCheck
	States                                // in which the run was
	Asked                                 // the bugs that could have made a difference
	Code                                  // code coverage, if the worker is instrumented
	CrashPoints                           // see scenarios.Options
	Observation                           // what the planner learns from a run that is judged
	FullObservation                       // the same with hooks that can change the timing
	Clues                                 // by which shrinking plans its runs
	Timetable                             // likewise
	BeforeHunt                            // a hunt will follow on the same worker, whose audits then cover this run too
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

// Mode is an unusual way to run a plan, which answers a question about the test or guides shrinking.
type Mode string

// The modes.
const (
	ReviveKilled Mode = "revive-killed"  // killed incarnations may wind down some time after the faults
	SecondRun    Mode = "second-run"     // the plan runs twice in one process, and the second outcome is the result
	EraseData    Mode = "erase-data"     // see scenarios.Options.EraseData
	Hasty        Mode = "hasty"          // see scenarios.Options.Hasty
	ResetAtKills Mode = "reset-at-kills" // a kill gives the user's package variables their first values
	ResetAlways  Mode = "reset-always"   // they get those whenever all guests are blocked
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

// Draw draws the plan of the try, or else of the seed, in this process. It returns nil if the seed has no such try.
func (from Source) Draw(s *scenarios.Scenario) (p *scenarios.Plan, err error) {
	switch {
	case from.Try == nil:
		p, err = s.DrawSeed(from.Seed, from.Bugs...)
	case from.Try.OfRoot:
		p, err = scenarios.PlanOf(s, *from.Try, nil, from.Bugs)
	default:
		p, err = scenarios.PlanOf(s, *from.Try, from.Seed.Branches, from.Bugs)
	}
	Schedule(s, p, from.Schedule)
	return p, err
}

// PlanFor returns the given plan if the scenario admits it, or else draws one.
func (from Source) PlanFor(s *scenarios.Scenario) (*scenarios.Plan, error) {
	if from.Plan == nil {
		return from.Draw(s)
	}
	p, err := scenarios.ParsePlan(from.Plan)
	if err != nil {
		return nil, err
	}
	p.Bugs = append(p.Bugs, from.Bugs...)
	return p, s.Admit(p)
}

// Schedule gives a plan, which may be nil, an order of goroutines if its scenario has any.
func Schedule(s *scenarios.Scenario, p *scenarios.Plan, order guest.Schedule) {
	if p != nil && s.HasInProcessGuests() {
		p.Schedule = order
	}
}
