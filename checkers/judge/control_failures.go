package judge

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// QuoteControl fails the test of a run on a finding that only its control run has had. It is for a finding without a plan that
// replays it, and so gives a warning.
func QuoteControl(out *outcome.Outcome, f outcome.Finding) {
	if out.Verdict != outcome.Fail {
		out.Warn(history.Warning{
			Kind: warnings.FindingUnrepeated, Rule: f.Rule, Subject: f.Signature, Aliases: f.Aliases,
			Message: "a control run broke " + f.Rule + ": " + f.Message, Remedy: "run more seeds, to get a plan that shows it",
		})
	}
}
