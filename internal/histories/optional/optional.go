package optional

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Checker marks a checker whose rules are optional. It has no part in a verdict if it examines nothing.
type Checker struct{ checkers.Checker }

// Warning returns what a test that has not asked for all checks is told about a finding of such a checker.
func Warning(f outcome.Finding) history.Warning {
	return history.Warning{
		Kind: history.OptionalRuleBroken, Rule: f.Rule, Subject: f.Signature, Message: f.Rule + " is violated: " + f.Message,
		Remedy: "ZOOBREAK_STRICT=1 makes this a finding; if the system does not promise it, accept " + f.Rule,
	}
}
