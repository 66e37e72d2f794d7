package optional

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Checker marks a checker that a test has not chosen. It has no part in a verdict if it examines nothing.
type Checker struct {
	checkers.Checker
	// OnRequest says that not every system promises its rule. A violation is then a note, unless the test has "checks: all".
	OnRequest bool
}

// Warning returns what a test that has not asked for a rule is told about its violation.
func Warning(f outcome.Finding) history.Warning {
	return history.Warning{
		Kind: history.OptionalRuleBroken, Rule: f.Rule, Subject: f.Signature, Message: f.Rule + " is violated: " + f.Message,
		Remedy: "if the system promises that, ZOOBREAK_CHECKS=all makes this a finding",
	}
}
