package properties

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Property is a user's function of the tree.
type Property struct {
	Kind  recorded.PropertyKind // Always or Eventually
	Name  string
	Check func(*Tree) error

	memory *memory // may be nil
}

// Set is the properties of a test. The statements of programs are in the history, so the zero value checks those.
type Set struct {
	OfTree []Property
	// Initial has all imported nodes. A history keeps only those that its operations name.
	Initial []history.Znode
	// Processes has those of the test, by the number in history.Op.Client.
	Processes map[int]Process
}

// PanicRule is broken by a function of the tree that panics.
const PanicRule = "property-panic"

// A kind of property gives its name to its rule and its checker.
const (
	always     = string(recorded.Always)
	eventually = string(recorded.Eventually)
	within     = string(recorded.Within)
	attempt    = string(recorded.Attempt)
)

// Rules returns the rules of the checkers.
func Rules() []checkers.Rule {
	return []checkers.Rule{
		{ID: always, Checker: always, Class: outcome.Bug, Severity: checkers.Safety,
			Quote: "An invariant of the test holds after every committed transaction."},
		{ID: eventually, Checker: eventually, Class: outcome.Bug, Severity: checkers.Progress,
			Quote: "A condition of the test comes to hold after the faults, and stays so."},
		{ID: within, Checker: within, Class: outcome.Bug, Severity: checkers.Progress,
			Quote: "What a program has stated to be due happens within its limit, not counting faults and recovery."},
		{ID: attempt, Checker: attempt, Class: outcome.Bug, Severity: checkers.Safety,
			Quote: "A call that a program declares as an attempt fails only during a fault, or the recovery from it."},
		{ID: PanicRule, Checker: always, Class: outcome.Misuse, Severity: checkers.Safety,
			Quote: "A property returns a result for every state of the tree."},
	}
}

func newFinding(rule, name string) outcome.Finding {
	rules := Rules()
	r := rules[slices.IndexFunc(rules, func(r checkers.Rule) bool { return r.ID == rule })]
	return outcome.Finding{Rule: rule, Class: r.Class, Quote: r.Quote, Signature: rule + ": " + name}
}

// Checkers returns one for each kind of property.
func (set Set) Checkers() []checkers.Checker {
	return []checkers.Checker{
		checker{always, set.checkAlways}, checker{eventually, set.checkEventually}, checker{within, checkDeadlines}, checker{attempt, checkAttempts},
	}
}

// checker completes a check whose function has added findings and Properties.
type checker struct {
	name    string
	examine func(*history.Log, *outcome.Check)
}

func (k checker) Name() string     { return k.name }
func (k checker) OfLiveness() bool { return k.name == eventually || k.name == within }

func (k checker) Check(log *history.Log) outcome.Check {
	c := outcome.Check{Name: k.name, Findings: []outcome.Finding{}}
	k.examine(log, &c)
	c.Properties = declared.SumProperties(c.Properties)
	for _, p := range c.Properties {
		c.Examined += p.Judged
	}
	for i := range c.Findings {
		f := &c.Findings[i]
		slices.Sort(f.Evidence)
		f.Checker, f.Evidence = k.name, slices.Compact(f.Evidence)
		if f.Property != nil {
			f.Detail = detail(log, f.Property)
		}
	}
	c.Settle()
	return c
}

// report adds a finding, unless its property has one.
func report(c *outcome.Check, f outcome.Finding) {
	if !slices.ContainsFunc(c.Findings, func(other outcome.Finding) bool { return other.Signature == f.Signature }) {
		c.Findings = append(c.Findings, f)
	}
}
