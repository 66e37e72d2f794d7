package main_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A run says what went wrong in it, and how to see it again.
func TestRunTellsWhatWentWrong(t *testing.T) {
	t.Parallel()
	r := zoobreak(t, "run", "lesson-deposed", "--seed", "1")
	require.Equal(t, 1, r.code, r.err)
	require.Contains(t, r.out, "\nDeposed leader keeps leading, rule KNOWS [limitation]: client B has led since ")
	require.Contains(t, r.out, " run lesson-deposed --seed 1\n")
	require.Contains(t, r.out, "The plan has 1 fault and 2 clients.\n")

	r = zoobreak(t, "run", "lesson-deposed-fixed", "--seed", "1")
	require.Zero(t, r.code, r.err)
	require.NotContains(t, r.out, "To reproduce")
}

// A plan that breaks a mistake is a plan for the way around it, and for nothing else.
func TestPlansOfMistakesAreForTheirTwins(t *testing.T) {
	t.Parallel()
	plan, err := filepath.Abs("../../scenarios/catalogue/testdata/naive/B13.json")
	require.NoError(t, err)
	require.FileExists(t, plan)
	require.Equal(t, 1, zoobreak(t, "run", "naive-b13", "--plan", plan).code)
	require.Zero(t, zoobreak(t, "run", "naive-b13-fixed", "--plan", plan).code)
	r := zoobreak(t, "run", "naive-b14-fixed", "--plan", plan)
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, `the plan is for scenario "naive-b13", not for "naive-b14-fixed"`)

	told := zoobreak(t, "replay", plan)
	require.Contains(t, told.out, "\nLost update under a lock, rule ME-effect [limitation]: ")
}
