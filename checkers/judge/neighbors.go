package judge

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// OtherFinding rules on a finding in a neighbor of a saved plan that is not the plan's own failure. It is a doubt, so it
// stands only in a strict test. Any other test gets the warning.
func OtherFinding(f outcome.Finding, strict bool) (w history.Warning, stands bool) {
	return history.Warning{
		Kind: warnings.FailureInDoubt, Rule: f.Rule, Subject: f.Signature, Message: "there is another failure: " + f.Message,
		Remedy: "ZOOBREAK_STRICT=1 makes this a finding, with a plan",
	}, strict
}
