package verdict_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestPatternsWithAClass(t *testing.T) {
	bug := outcome.Finding{Rule: "r", Signature: "r: live [misuse]", Class: outcome.Bug}
	limitation := outcome.Finding{Rule: "r", Signature: "r: expired; paused", Class: outcome.Limitation}
	for pattern, want := range map[verdict.Pattern][2]bool{
		"r":                       {true, true},
		"r [limitation]":          {false, true},
		"r [bug]":                 {true, false},
		"r: expired [limitation]": {false, true},
		"r: expired [bug]":        {false, false},
		"r: live [misuse]":        {true, false},
	} {
		require.Equal(t, want, [2]bool{pattern.Selects(bug), pattern.Selects(limitation)}, pattern)
		require.Equal(t, "r", pattern.Rule())
	}
	require.True(t, verdict.HidesBug([]string{"r [limitation]", "r"}, bug))
	require.False(t, verdict.HidesBug([]string{"r"}, limitation))
	require.False(t, verdict.HidesBug([]string{"r", bug.Signature}, bug))
}

func TestAnExpectationOverridesOnlyTheAcceptancesThatCoverIt(t *testing.T) {
	accepted := []string{"ME-belief", "ME-belief [limitation]", "always: balanced", "HERD"}
	require.Equal(t, accepted[1:], verdict.BesideExpected(accepted, "ME-belief"))
	require.Equal(t, accepted[1:], verdict.BesideExpected(accepted, "ME-belief: two holders"))
	require.Equal(t, accepted[2:], verdict.BesideExpected(accepted, "ME-belief [limitation]"))
	require.NotContains(t, verdict.BesideExpected(accepted, "balanced"), "always: balanced")
	require.Equal(t, accepted, verdict.BesideExpected(accepted))
}
