package optional

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Checker marks a checker whose rules are optional. It has no part in a verdict if it examines nothing.
type Checker struct{ checkers.Checker }

// allChecks names the checkers that "checks: all" covers. Users rely on that, so neither the list nor the rules of its checkers
// may grow. The findings of any other optional checker are warnings of level 2.
var allChecks = []string{"background-crash", "busy-thread", "clients", "herd", "leaders", "log-prefix", "reads-last", "replicas-agree", "tokens"}

// InAllChecks reports whether "checks: all" makes findings of its violations.
func (c Checker) InAllChecks() bool { return slices.Contains(allChecks, c.Name()) }

// Warning returns what a test that has not asked for a rule is told about its violation.
func Warning(f outcome.Finding, level warnings.Level) history.Warning {
	return history.Warning{
		Kind: history.OptionalRuleBroken, Rule: f.Rule, Subject: f.Signature, Message: f.Rule + " is violated: " + f.Message,
		Level: level, Remedy: warnings.HowToFail(level) + " makes this a finding; if the system does not promise it, accept " + f.Rule,
	}
}
