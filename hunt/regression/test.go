package regression

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Test is what a user has asked for, and what differs between frameworks.
type Test struct {
	Scenario  *scenarios.Scenario
	Accepted  []Acceptance
	Expect    verdict.Pattern
	Tolerated []string     // the rules that a scenario file expects
	Checkers  []string     // the names of the user's own
	Kinds     []fault.Kind // that the user has added
	KeepGoing bool
	Advice    Advice
	FaultsOff bool // for this time only, so its acceptances are not needed
	Existing  bool // it was not written for zoobreak, and has no ensemble
	Verbose   bool // results have all their details, and notes are shown

	// Open returns the scenario and the workers for a saved plan, or why the test cannot run it.
	Open func(*hunt.Repro) (*scenarios.Scenario, *worker.Pool, error)
	// Neighbors is completed for each plan. Its When is an upper limit.
	Neighbors     neighbors.Options
	ExactUnsigned bool // a plan that does not say what it showed gets no neighbors
	Unmeasured    bool // the user wants a finding at once, so the neighbors of its plan are not measured

	Repro    func(hunt.Found) *hunt.Repro
	PlanFile func(hunt.Found, *hunt.Repro) string // where to keep it
	Hunt     func(context.Context, hunt.Config) (hunt.Summary, []hunt.Found, error)
	Progress func(string)

	silencing []string // the accepted patterns that Shown has needed
}

// Acceptance is a pattern of findings that fail nothing.
type Acceptance struct {
	Rule, Reason string
	Standing     bool // it is from a file for all tests, so this one may not need it
}

// Advice says in a framework's own terms what a user can do.
type Advice struct {
	Accept     string // a format with one pattern
	Expect     string // names the expectation
	LongerHunt string
	Thorough   string // how to turn that switch on
	Restarts   string // how to add kills and pauses of clients
	// These are remedies for runs in which no fault fired, nothing was checked, or no recipe was completed.
	Unfired, Unchecked, Incomplete string
}

// Result is all that a test has come to.
type Result struct {
	*Test
	Plans    []Plan            // the saved ones that ran
	Seeds    *Seeds            // nil if none ran
	Findings []Finding         // of the seeds, to report in full
	Others   []hunt.Found      // to name only
	Warnings []reports.Warning // for Shown
	// FaultFree is the failure of an existing test that needs no fault. It takes the place of all other findings.
	FaultFree *hunt.Found

	controlled bool // the runs that decide FaultFree were made
}

// Run runs the saved plans, and unless one decides the test, the hunt that config returns. Config may be nil. The result
// is valid beside an error too.
func (t *Test) Run(ctx context.Context, plans []string, config func() (hunt.Config, error)) (*Result, error) {
	r := &Result{Test: t}
	if decided := r.runPlans(ctx, plans, config != nil); decided || config == nil {
		return r, nil
	}
	c, err := config()
	if err != nil {
		return r, err
	}
	return r, r.hunt(ctx, c)
}

// AcceptStanding adds the acceptances of a file, and returns a warning for each that has expired.
func (t *Test) AcceptStanding(file string) (notes []reports.Warning, err error) {
	standing, expired, err := hunt.ReadAcceptances(file, time.Now())
	for _, a := range standing {
		t.Accepted = append(t.Accepted, Acceptance{a.Rule, a.Reason, true})
	}
	for _, a := range expired {
		notes = append(notes, Warning(warnings.AcceptanceExpired, a.Rule, "%s: the acceptance of %s has expired, on %s", hunt.Acceptances, a.Rule, a.Until))
	}
	return notes, err
}

// Patterns returns those of the acceptances.
func (t *Test) Patterns() (all []string) {
	for _, a := range t.Accepted {
		all = append(all, a.Rule)
	}
	if t.Expect != "" {
		return verdict.BesideExpected(all, string(t.Expect))
	}
	return all
}

// Expects reports whether a finding is the one that the test expects.
func (t *Test) Expects(f outcome.Finding) bool { return t.Expect != "" && t.Expect.Selects(f) }
