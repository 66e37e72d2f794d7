package regression

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Test is what a user has asked for, and how a front end runs it. New fills in what follows from the settings, and the front end
// adds the rest before Run.
type Test struct {
	Front
	Settings  settings.Resolved
	Scenarios []*scenarios.Scenario // a test with saved plans has one
	Folders   []string              // of saved plans; a new one is kept in the first
	Only      string                // a plan that runs in place of the folders and the seeds

	Accepted []Acceptance
	Expired  []hunt.Acceptance // that AcceptStanding has left out
	Expect   verdict.Pattern
	Expected map[string][]string // by scenario: the rules that its file expects to be violated
	Checkers []string            // the names of the user's own
	Kinds    []fault.Kind        // that the user has added
	Advice   Advice

	FaultsOff       bool   // for this time only, so its acceptances are not needed
	Existing        bool   // it was not written for zoobreak, and has no ensemble
	RunsAtLeastOnce bool   // it gets one seed if it has neither plans nor seeds
	Verbose         bool   // results have all their details, and notes are shown
	CutShort        string // why the front end has ended the seeds early, if it has

	// Neighbors is completed for each plan. Its When is an upper limit.
	Neighbors     neighbors.Options
	ExactUnsigned bool // a plan that does not say what it showed gets no neighbors
	Unmeasured    bool // the user wants a finding at once, so the neighbors of its plan are not measured

	// PlansIn returns the files of a folder that belong to the test.
	PlansIn func(folder string) ([]string, error)
	// Open returns the scenario and the workers for a saved plan, or why the test cannot run it.
	Open     func(*hunt.Repro) (*scenarios.Scenario, *worker.Pool, error)
	Repro    func(hunt.Found) *hunt.Repro
	PlanName func(hunt.Found, *hunt.Repro) string // of the file that keeps it
	// Prepare gives the hunt its workers, and adds what only this front end has flags for.
	Prepare func(*hunt.Config) error
	// Hunt is hunt.Hunt, or a function around it.
	Hunt func(context.Context, hunt.Config) (hunt.Summary, []hunt.Found, error)

	Progress   func(string)
	BeforePlan func(file string)
	AfterPlan  func(Plan) error // the plan's workers are still there; an error ends the test
	Failing    func(hunt.Found) // gets the first finding of each run that fails the test, before it is shrunk

	scopes    hunt.Scopes       // of the acceptances that only some of the hunted files have
	silencing []string          // the accepted patterns that Shown has needed
	blind     []history.Warning // those that it has shown, and that leave the test without a verdict
}

// New returns the test that the settings ask for. Own has the acceptances that its source gives with a reason.
func New(front Front, x settings.Resolved, hunted []*scenarios.Scenario, own ...Acceptance) *Test {
	t := &Test{
		Front: front, Settings: x, Scenarios: hunted, Accepted: slices.Clone(own), Verbose: x.Verbose,
		Neighbors: neighbors.Options{When: neighbors.Always, Effort: front.neighbors},
		Repro:     func(f hunt.Found) *hunt.Repro { return f.Repro("") },
		PlanName:  func(_ hunt.Found, r *hunt.Repro) string { return r.FileName() },
		Hunt:      hunt.Hunt,
		Progress:  func(string) {}, BeforePlan: func(string) {}, AfterPlan: func(Plan) error { return nil }, Failing: func(hunt.Found) {},
	}
	for _, pattern := range x.Accept {
		t.Accepted = append(t.Accepted, Acceptance{Rule: pattern, Reason: x.ReasonFor(pattern)})
	}
	if len(hunted) > 1 {
		t.acceptAsFiles()
	}
	if x.NoNeighbors {
		t.Neighbors.When = neighbors.Never
	}
	if front.ofFramework {
		t.Expect, t.Unmeasured = verdict.Pattern(x.Expect), t.ShrinkRuns() == 0
	}
	t.maskPatterns()
	return t
}

// acceptAsFiles adds what the file of each scenario accepts, for that scenario only.
func (t *Test) acceptAsFiles() {
	t.scopes = hunt.Scopes{}
	for _, s := range t.Scenarios {
		for _, pattern := range s.Settings.Accept {
			rule := t.masked(pattern)
			if slices.Contains(t.Settings.Accept, pattern) || slices.Contains(t.scopes[rule], s.Name) {
				continue
			}
			if t.scopes[rule] == nil {
				t.Accepted = append(t.Accepted, Acceptance{Rule: pattern, Reason: s.Settings.ReasonFor(pattern)})
			}
			t.scopes[rule] = append(t.scopes[rule], s.Name)
		}
	}
	maps.DeleteFunc(t.scopes, func(_ string, names []string) bool { return len(names) == len(t.Scenarios) })
}

// maskPatterns removes the secrets that patterns spell out, because results print and store those. They match the same findings.
func (t *Test) maskPatterns() {
	t.Expect = verdict.Pattern(t.masked(string(t.Expect)))
	for i, a := range t.Accepted {
		t.Accepted[i].Rule = t.masked(a.Rule)
	}
	for i, a := range t.Expired {
		t.Expired[i].Rule = t.masked(a.Rule)
	}
}

func (t *Test) masked(pattern string) string {
	for _, s := range t.Scenarios {
		pattern = scenarios.MaskSignature(s, pattern)
	}
	return pattern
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
	Conclusion
	Plans    []Plan            // the saved ones that ran
	Seeds    *Seeds            // nil if none ran
	Findings []Finding         // of the seeds, to report in full
	Others   []hunt.Found      // to name only
	Warnings []reports.Warning // for Shown
	// FaultFree is the failure of an existing test that needs no fault. It takes the place of all other findings.
	FaultFree *hunt.Found

	controlled bool // the runs that decide FaultFree were made
}

// AcceptStanding adds the acceptances of a file.
func (t *Test) AcceptStanding(file string) (err error) {
	var standing []hunt.Acceptance
	standing, t.Expired, err = hunt.ReadAcceptances(file, time.Now())
	for _, a := range standing {
		t.Accepted = append(t.Accepted, Acceptance{a.Rule, a.Reason, true})
		delete(t.scopes, t.masked(a.Rule))
	}
	t.maskPatterns()
	return err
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

// Ignored returns the patterns of the findings that fail no saved plan: the accepted ones, and what a scenario file expects.
func (t *Test) Ignored() []string {
	all := t.Patterns()
	for _, s := range t.Scenarios {
		all = append(all, t.Expected[s.Name]...)
	}
	return all
}
