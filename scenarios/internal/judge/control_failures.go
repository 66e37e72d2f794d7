package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/warnings"
)

// A program can fail only in a control run. No plan of the hunt replays that run, so it gives a warning, and no finding.

// controlKind describes a kind of control run for that warning.
type controlKind struct {
	name, remedy string
	level        warnings.Level
}

var (
	// Any seed could have made this run, so its failure is a true one at every level.
	calmControl = controlKind{name: "a control run without faults", remedy: "run more seeds without faults"}
	// A test may rely on the order in which its clients are stopped.
	allRunningControl = controlKind{
		name:   "a control run, in which no client was stopped before the others,",
		remedy: "give the test a property, which keeps all clients running, and run more seeds", level: warnings.Level2,
	}
)

// QuoteFailuresWithoutFaults warns of the programs' own failures in a control run without faults.
func QuoteFailuresWithoutFaults(out, run *outcome.Outcome) { calmControl.quoteOwnFailures(out, run) }

// quoteOwnFailures does nothing if the control run is nil.
func (c controlKind) quoteOwnFailures(out, run *outcome.Outcome) {
	if run == nil || out.Verdict == outcome.Fail {
		return
	}
	for _, f := range run.Findings() {
		isOwn := func(e recorded.Entry) bool { return e.Signature == f.Signature && slices.Contains(ofCalls, e.Kind) }
		if slices.ContainsFunc(run.Ledger, isOwn) {
			out.Warn(history.Warning{
				Kind: warnings.FindingUnrepeated, Level: c.level, Rule: f.Rule, Subject: f.Signature,
				Message: c.name + " broke " + f.Rule + ": " + f.Message, Remedy: c.remedy,
			})
		}
	}
}
