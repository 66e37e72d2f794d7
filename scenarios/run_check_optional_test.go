package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestAllChecksDoesNotCoverANewOptionalChecker(t *testing.T) {
	rule := checkers.Rule{ID: "tidy", Checker: "tidy", Class: outcome.Bug, Severity: checkers.Safety, Threat: "fault", Quote: "Nothing is left."}
	tidy := checkers.New(rule.Checker, []checkers.Rule{rule}, func(_ *checkers.Evidence, r *checkers.Result) {
		r.Examined(1)
		r.Find(rule.ID, "litter", outcome.Bug, nil, "a node is left")
	})
	s := scenarios.Wire().WithoutFaults()
	s.Settings.AllChecks, s.Checkers = true, append(s.Checkers, optional.Checker{Checker: tidy})
	run := func(level warnings.Level) *outcome.Outcome {
		s.Settings.Strict = level
		out, clean := scenarios.Run(s, s.Draw(1), scenarios.Options{})
		require.True(t, clean)
		return out
	}
	out := run(warnings.Level1)
	require.Equal(t, outcome.Pass, out.Verdict)
	require.Equal(t, history.OptionalRuleBroken, out.Warnings[0].Kind)
	require.Equal(t, "tidy: litter", run(warnings.Level2).Findings()[0].Signature)
}
