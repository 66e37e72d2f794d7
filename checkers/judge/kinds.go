package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/usermodel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// testFailed is the rule of a Go test's own assertions.
const testFailed = "test-failed"

// kinds has the rules whose severity does not give their kind. A crash or a panic is a programming error if its error is one.
var kinds = map[string]recorded.RuleKind{
	programs.BusyLoop:              recorded.ProgrammingError,
	runchecks.BusyThread:           recorded.ProgrammingError,
	properties.PanicRule:           recorded.ProgrammingError,
	string(history.TimeStuck):      recorded.ProgrammingError,
	string(history.BadDeclaration): recorded.ProgrammingError,
	"data-race":                    recorded.ProgrammingError,
	"program-panic":                recorded.ProgrammingError,

	testFailed:                         recorded.OwnCheck,
	lostreply.Rule:                     recorded.OwnCheck,
	runchecks.BackgroundCrash:          recorded.OwnCheck,
	string(history.GuestPanicked):      recorded.OwnCheck,
	string(history.Crashed):            recorded.OwnCheck,
	string(history.DeclaredFailure):    recorded.OwnCheck,
	string(history.AlwaysFailed):       recorded.OwnCheck,
	string(history.UnreachableReached): recorded.OwnCheck,
	"final-check":                      recorded.OwnCheck,

	string(history.Hung): recorded.Progress,
	usermodel.RuleID:     recorded.Safety,
}

var builtInRules = slices.Concat(rulebook.Rules(), properties.Rules(), habits.Rules())

// KindOf returns the kind of a finding's rule, without regard to the checkers that its test has added.
func KindOf(f outcome.Finding) recorded.RuleKind { return Run{}.kindOf(f) }

// kindOf returns the kind of a finding's rule. Few rows cover safety, so that is the kind of a rule of which nothing is known.
func (r Run) kindOf(f outcome.Finding) recorded.RuleKind {
	if kind, listed := kinds[f.Rule]; listed {
		return kind
	}
	i := slices.IndexFunc(builtInRules, func(r checkers.Rule) bool { return r.ID == f.Rule })
	switch {
	case i >= 0 && builtInRules[i].Severity == checkers.Progress, r.isOfLiveness(f):
		return recorded.Progress
	case i < 0 && slices.Contains(r.Custom, f.Checker):
		return recorded.OwnCheck
	}
	return recorded.Safety
}

// isOfLiveness reports whether the checker of a finding judges nothing but progress.
func (r Run) isOfLiveness(f outcome.Finding) bool {
	return checkers.OfLiveness(runchecks.Named(r.Checkers, f.Checker))
}

// SoFar returns what a check of a run that ended early can tell. Whether that run would have made progress is not known.
func SoFar(c outcome.Check) outcome.Check {
	// Declarations are compared only at the end of a settle time, which a later crash cannot undo.
	isOpen := func(f outcome.Finding) bool { return KindOf(f) == recorded.Progress && c.Name != "declarations" }
	c.Findings = slices.DeleteFunc(c.Findings, isOpen)
	c.Excused = slices.DeleteFunc(c.Excused, func(x recorded.Excused) bool { return isOpen(outcome.Finding{Rule: x.Rule}) })
	c.Reason, c.Examined = "", max(c.Examined, 1)
	c.Settle()
	return c
}

// OwnSoFar is SoFar for a checker that a test has added. A built-in rule in it needs a whole run.
func OwnSoFar(c outcome.Check) outcome.Check {
	run := Run{Custom: []string{c.Name}}
	c.Findings, c.Excused = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool { return run.kindOf(f) != recorded.OwnCheck }), nil
	return c
}
