package checkers

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Checker judges one log. It keeps nothing between logs.
type Checker interface {
	Name() string
	Check(l *history.Log) outcome.Check
}

// Lively is a Checker that may judge what must happen in the end. Where faults go beyond
// what is promised to be survived, nothing must.
type Lively interface {
	Checker
	OfLiveness() bool
}

// OfLiveness reports whether a checker judges nothing but liveness.
func OfLiveness(c Checker) bool {
	l, ok := c.(Lively)
	return ok && l.OfLiveness()
}

// All returns every checker. Those of liveness accept the write of any client.
func All() []Checker {
	return []Checker{
		Agreement(), Durability(), Liveness(AnyClient), CoreLiveness(AnyClient),
		Effects(), FencedEffects(), Belief(), Phantom(), Orphan(), Lock(),
		Replies(model.Config{}, func(int) string { return "" }), Calls(),
	}
}

// New returns a checker that judges by rules of its own; examine looks at the evidence and
// reports to a Result. It is the way to add rules to those of this package.
func New(name string, rules []Rule, examine func(e *Evidence, r *Result)) Checker {
	return judge{name, rules, examine}
}

// judge is a checker that is a name, its rules and a function.
type judge struct {
	name    string
	rules   []Rule
	examine func(e *Evidence, r *Result)
}

// builtIn is a judge by the rules of this package.
func builtIn(name string, examine func(e *Evidence, r *Result)) Checker {
	var own []Rule
	for i := range rules {
		if rules[i].Checker == name {
			own = append(own, rules[i])
		}
	}
	return judge{name, own, examine}
}

func (j judge) Name() string { return j.name }

// OfLiveness implements Lively: all rules of the checker are about progress.
func (j judge) OfLiveness() bool {
	return !slices.ContainsFunc(j.rules, func(r Rule) bool { return r.Severity != Progress })
}

// Check refuses to reason about a log that no run could have produced.
func (j judge) Check(l *history.Log) outcome.Check { return j.judge(gather(l)) }

// Court returns how to let one checker after the other judge a log. What all of them need to know
// of it is gathered once.
func Court(l *history.Log) func(Checker) outcome.Check {
	e, err := gather(l)
	return func(c Checker) outcome.Check {
		if j, ours := c.(judge); ours {
			return j.judge(e, err)
		}
		return c.Check(l)
	}
}

func (j judge) judge(e *Evidence, err error) outcome.Check {
	r := newResult(j.name, j.rules)
	if err != nil {
		r.Undecided(err.Error())
	} else {
		r.log = e.Log
		j.examine(e, r)
	}
	r.check.Excused = r.Excused
	r.check.Settle()
	return r.check
}

// Result collects what one checker says about one log.
type Result struct {
	latest     int // the index of the finding that Find was last called for
	check      outcome.Check
	rules      []Rule
	log        *history.Log
	Excused    []recorded.Excused
	NextDefect string // the name of the library's defect that explains the next finding
}

// HostName returns what a message calls the process with a number as in history.Op.Client.
func (r *Result) HostName(client int) string { return r.log.HostName(client) }

// newResult names the checker's threats, so that one that never occurred shows as zero.
func newResult(name string, rules []Rule) *Result {
	c := outcome.Check{Name: name, Findings: []outcome.Finding{}, Threats: map[string]int{}}
	for _, rule := range rules {
		c.Threats[rule.Threat] = 0
	}
	return &Result{check: c, rules: rules}
}

// Examined adds to how much was looked at. A check that examined nothing is no pass.
func (r *Result) Examined(n int) { r.check.Examined += n }

// Threat adds to how often something happened that endangers a rule.
func (r *Result) Threat(name string, n int) { r.check.Threats[name] += n }

// Measure adds to the distribution of something; name it with its unit.
func (r *Result) Measure(name string, value int) {
	if r.check.Measured == nil {
		r.check.Measured = map[string]outcome.Spread{}
	}
	if r.check.Measured[name] == nil {
		r.check.Measured[name] = outcome.Spread{}
	}
	r.check.Measured[name].Add(value)
}

// Undecided says why there is no verdict; the first reason is kept.
func (r *Result) Undecided(reason string) {
	if r.check.Reason == "" {
		r.check.Reason = reason
	}
}

// FindWithCause is Find for a violation that is known to follow from the event at a position, which timelines then mark. A
// cause of 0 is unknown.
func (r *Result) FindWithCause(cause uint64, ruleID, shape string, class outcome.Class, evidence []uint64, format string, args ...any) {
	n := len(r.check.Findings)
	if r.Find(ruleID, shape, class, evidence, format, args...); len(r.check.Findings) > n {
		r.check.Findings[n].Cause = cause
	}
}

// Find adds a finding unless this run has one of the same rule and shape already; a bug replaces a limitation, which may be
// accepted. Shape is what happened, without names of clients, times or counts; evidence are positions in the log.
func (r *Result) Find(ruleID, shape string, class outcome.Class, evidence []uint64, format string, args ...any) {
	rule := ruleOf(r.rules, ruleID)
	found := outcome.Finding{
		Checker: r.check.Name, Rule: rule.ID, Class: class, Signature: rule.ID + ": " + shape,
		Message: fmt.Sprintf(format, args...), Quote: rule.Quote, Evidence: inOrder(evidence),
	}
	found.Defect, r.NextDefect = r.NextDefect, ""
	r.latest = slices.IndexFunc(r.check.Findings, func(f outcome.Finding) bool { return f.Signature == found.Signature })
	if r.latest < 0 {
		r.latest, r.check.Findings = len(r.check.Findings), append(r.check.Findings, found)
		return
	}
	first := &r.check.Findings[r.latest]
	repeats := first.Repeats
	if class == outcome.Bug && first.Class == outcome.Limitation {
		*first, found = found, *first
	}
	first.Repeats = append(repeats, outcome.Finding{Class: found.Class, Message: found.Message, Evidence: found.Evidence, Defect: found.Defect})
}

// Formerly gives the shape that an earlier release had for the finding that Find has just reported. A signature keeps its first.
func (r *Result) Formerly(shape string) {
	f := &r.check.Findings[r.latest]
	if former := f.Rule + ": " + shape; f.Formerly == "" && former != f.Signature {
		f.Formerly = former
	}
}

// Headline names the anomaly that Find has just reported, in a few words. A signature keeps its first headline.
func (r *Result) Headline(text string) {
	if r.latest < len(r.check.Findings) && r.check.Findings[r.latest].Headline == "" {
		r.check.Findings[r.latest].Headline = text
	}
}
