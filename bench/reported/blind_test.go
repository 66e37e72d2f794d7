package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// surveys has the findings of each option. Any other is undecided.
type surveys map[string][]result

func (s surveys) survey(_, option string) ([]result, error) {
	if findings, known := s[option]; known {
		return findings, nil
	}
	return nil, errUndecided
}

func TestABlindBugNeedsAPlanThatTheFixedReleaseRunsWithoutTheSymptom(t *testing.T) {
	affected := surveys{"seeds=1..20": {
		{seed: 1, signature: "crash"},
		{seed: 2, signature: "stall", plan: "fails"},
		{seed: 3, signature: "stall", plan: "drifts"},
		{seed: 4, signature: "stall", plan: "passes"},
	}}
	s, err := stall().searchOnce(affected, surveys{"plan=fails": {{signature: "stall"}}, "plan=passes": nil}, 1, 20)
	require.NoError(t, err)
	require.Equal(t, score{seed: 4, unrelated: 1, unfixed: 2}, s)

	s, err = stall().searchOnce(affected, nil, 1, 20)
	require.NoError(t, err)
	require.Equal(t, score{seed: 2, unrelated: 1}, s)

	_, err = stall().searchOnce(surveys{}, nil, 1, 20)
	require.ErrorIs(t, err, errUndecided)
}

func TestFindingsOfHuntsAndPlansAreReadInTheOrderOfSeeds(t *testing.T) {
	dir, files := t.TempDir(), fstest.MapFS{}
	for report, seed := range map[string]int{"a": 10, "plans/plan/b": 9} {
		files[report+"/finding.json"] = &fstest.MapFile{Data: []byte(`{"finding": {"signature": "stall"}}`)}
		files[report+"/plan.json"] = &fstest.MapFile{Data: fmt.Appendf(nil, `{"seed": "%d"}`, seed)}
	}
	require.NoError(t, os.CopyFS(dir, files))
	findings, err := readFindings(dir)
	require.NoError(t, err)
	require.Equal(t, []result{
		{seed: 9, signature: "stall", plan: filepath.Join(dir, "plans/plan/b/plan.json")},
		{seed: 10, signature: "stall", plan: filepath.Join(dir, "a/plan.json")},
	}, findings)
}
