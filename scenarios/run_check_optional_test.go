package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

func TestARuleOnRequestFailsOnlyATestThatAsks(t *testing.T) {
	rule := checkers.Rule{ID: "tidy", Checker: "tidy", Class: outcome.Bug, Severity: checkers.Safety, Threat: "fault", Quote: "Nothing is left."}
	tidy := checkers.New(rule.Checker, []checkers.Rule{rule}, func(_ *checkers.Evidence, r *checkers.Result) {
		r.Examined(1)
		r.Find(rule.ID, "litter", outcome.Bug, nil, "a node is left")
	})
	run := func(onRequest bool, x settings.Settings) *outcome.Outcome {
		s := scenarios.Wire().WithoutFaults()
		s.Settings.AllChecks, s.Settings.Strict = x.AllChecks, x.Strict
		s.Checkers = append(s.Checkers, optional.Checker{Checker: tidy, OnRequest: onRequest})
		out, clean := scenarios.Run(s, s.Draw(1), scenarios.Options{})
		require.True(t, clean)
		return out
	}
	out := run(true, settings.Settings{})
	require.Equal(t, outcome.Pass, out.Verdict)
	require.Equal(t, history.OptionalRuleBroken, out.Warnings[0].Kind)
	for _, out := range []*outcome.Outcome{
		run(true, settings.Settings{AllChecks: true}), run(true, settings.Settings{Strict: true}), run(false, settings.Settings{}),
	} {
		require.Equal(t, "tidy: litter", out.Findings()[0].Signature)
	}
	require.True(t, verdict.Accepts([]string{"optional-rule"}, run(false, settings.Settings{}).Findings()[0]))
}
