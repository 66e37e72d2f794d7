package optional

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Checker marks a checker whose rules are optional. It has no part in a verdict if it examines nothing.
type Checker struct{ checkers.Checker }

// Warnings returns what a test that has not asked for all checks is told about the result of such a checker.
func Warnings(c outcome.Check) (all []history.Warning) {
	for _, f := range c.Findings {
		all = append(all, history.Warning{
			Kind: history.OptionalRuleBroken, Rule: f.Rule, Subject: f.Signature, Message: f.Rule + " is violated: " + f.Message,
			Remedy: `to make this a finding, write "checks: all" in a scenario file, or use zootest.AllChecks in Go; if the system does not promise it, accept ` + f.Rule,
		})
	}
	return all
}
