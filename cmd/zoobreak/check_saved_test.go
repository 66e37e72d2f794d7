package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// savedFinding hunts until the first finding, and returns the directory of the hunt and that of the finding.
func savedFinding(t *testing.T, args ...string) (dir, finding string) {
	t.Helper()
	dir = t.TempDir()
	require.Equal(t, 1, zoobreakIn(t, dir, append([]string{"hunt", "--out", "out"}, args...)...).code)
	found, err := filepath.Glob(filepath.Join(dir, "out", "*", hunt.FindingFile))
	require.NoError(t, err)
	require.NotEmpty(t, found)
	return dir, filepath.Dir(found[0])
}

// The invariants are the service's checkers, not the scenario's.
func TestCheckOfAFindingAppliesTheInvariants(t *testing.T) {
	t.Parallel()
	dir, finding := savedFinding(t, slowtest.Size("servers-calm", "servers"), "--bug", "ack-before-sync", "--seeds", "1..1")
	o, err := hunt.LoadOutcome(finding)
	require.NoError(t, err)
	rule := o.Findings()[0].Rule
	o.Checks, o.Verdict = nil, outcome.Pass // check must find it in the history
	require.NoError(t, hunt.SaveOutcome(finding, o))
	for _, args := range [][]string{{"check", finding}, {"check", finding, "--model", "invariants"}} {
		r := zoobreakIn(t, dir, args...)
		require.Equal(t, 1, r.code, r.out)
		require.Contains(t, r.out, rule)
	}
}

func TestCheckNeverPassesARunThatItCannotJudge(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(run string){
		"an earlier release recorded no end": func(run string) {
			o, err := hunt.LoadOutcome(run)
			require.NoError(t, err)
			o.History.End = nil
			require.NoError(t, hunt.SaveOutcome(run, o))
		},
		"the scenario is unknown": func(run string) {
			file := filepath.Join(run, hunt.PlanFile)
			b, err := os.ReadFile(file)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(b), `"calls"`, `"gone"`, 1)), 0o666))
		},
	} {
		dir := t.TempDir()
		require.Zero(t, zoobreakIn(t, dir, "run", "calls", "--seed", "1", "--out", "out").code)
		run := filepath.Join(dir, "out", "calls-seed-1")
		require.Zero(t, zoobreakIn(t, dir, "check", run).code)
		damage(run)
		r := zoobreakIn(t, dir, "check", run)
		require.NotZero(t, r.code, name)
		require.True(t, strings.HasPrefix(r.out, "UNKNOWN"), "%s: %s", name, r.out)
	}
}
