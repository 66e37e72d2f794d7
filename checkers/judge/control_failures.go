package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// A program can fail only in a control run. No plan of the hunt replays that run, so it gives a warning, and no finding.

// QuoteFailuresWithoutFaults warns of the programs' own failures in a control run without faults, unless the test accepts them.
func QuoteFailuresWithoutFaults(out, control *outcome.Outcome, accepted []string) {
	for _, f := range ownFailures(control) {
		if !verdict.Accepts(accepted, f) {
			quote(out, f, "a control run without faults", "run more seeds without faults")
		}
	}
}

// quoteOwnFailures warns of those in the run in which all clients go on. It does not know what the test accepts.
func (c Controls) quoteOwnFailures(out *outcome.Outcome) {
	for _, f := range ownFailures(c.AllRunning) {
		quote(out, f, "a control run, in which no client was stopped before the others,",
			"give the test a property, which keeps all clients running, and run more seeds")
	}
}

// ownFailures returns the failed assertions and the crashes of a run, which may be nil.
func ownFailures(run *outcome.Outcome) (all []outcome.Finding) {
	if run == nil {
		return nil
	}
	for _, f := range run.Findings() {
		isOwn := func(e recorded.Entry) bool { return e.Signature == f.Signature && slices.Contains(ofCalls, e.Kind) }
		if slices.ContainsFunc(run.Ledger, isOwn) {
			all = append(all, f)
		}
	}
	return all
}

func quote(out *outcome.Outcome, f outcome.Finding, control, remedy string) {
	if out.Verdict != outcome.Fail {
		out.Warn(history.Warning{
			Kind: warnings.FindingUnrepeated, Rule: f.Rule, Subject: f.Signature,
			Message: control + " broke " + f.Rule + ": " + f.Message, Remedy: remedy,
		})
	}
}
