package judge

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// The version in production cannot be fixed any more, and the new one may be its fix. So its own bugs fail no test.

// PreviousVersion is the subject of the note about such a bug.
const PreviousVersion = "previous version"

var ofPreviousVersion = row{name: "previous-version", when: "by the previous version alone"}

// NotePreviousVersion makes notes of some findings of a run.
func NotePreviousVersion(out *outcome.Outcome, findings []outcome.Finding) {
	for _, f := range findings {
		ofPreviousVersion.takeBack(out, func(e recorded.Entry) bool { return e.Ruling == recorded.Stands && e.Signature == f.Signature })
		out.Warn(history.Warning{
			Kind: warnings.PartlyTested, Rule: f.Rule, Subject: PreviousVersion,
			Message: "the previous version breaks " + f.Rule + " by itself, so a run has not tested the upgrade: " + f.Message,
			Remedy:  "check that this is the version in production; to get a report, hunt it as the role's own command",
		})
	}
}
