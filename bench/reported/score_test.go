package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// script has the result of each option. Any other is an error.
type script map[string]result

func (s script) run(_, option string) (result, error) {
	if r, known := s[option]; known {
		return r, nil
	}
	return result{}, fmt.Errorf("unexpected run with %s", option)
}

func stall() *bug {
	return &bug{Symptom: pattern{regexp.MustCompile("stall")}, Function: pattern{regexp.MustCompile("_take")}}
}

func TestABugCountsOnlyWithItsSymptomAndAPassOfTheFixedRelease(t *testing.T) {
	affected := script{
		"seeds=1..20": {seed: 2, plan: "a", signature: "crash"},
		"seeds=3..20": {seed: 5, plan: "b", signature: "stall", text: "Queue._take"},
		"seeds=6..20": {seed: 9, plan: "c", signature: "stall", text: "Queue._take_all"},
	}
	s, err := stall().search(affected, script{"plan=b": {}, "plan=c": {passed: true}}, 1, 20)
	require.NoError(t, err)
	require.Equal(t, score{seed: 9, unrelated: 1, unfixed: 1}, s)

	s, err = stall().search(affected, script{"plan=b": {passed: true}}, 1, 20)
	require.NoError(t, err)
	require.Equal(t, score{seed: 5, shown: true, unrelated: 1}, s)

	s, err = stall().search(script{"seeds=1..20": {passed: true, text: "checked: no stall"}}, script{}, 1, 20)
	require.NoError(t, err)
	require.Zero(t, s)
}

func TestAWarningCountsOnlyIfTheFixedReleaseLacksIt(t *testing.T) {
	b, warns, silent := stall(), result{passed: true, text: "stall"}, result{passed: true}
	b.Warning = true
	affected := script{"seeds=1..1": silent, "seeds=2..2": warns, "seeds=3..3": warns}
	s, err := b.search(affected, script{"seeds=2..2": warns, "seeds=3..3": silent}, 1, 20)
	require.NoError(t, err)
	require.Equal(t, score{seed: 3, unfixed: 1}, s)
}

func TestEachBugHasItsReleasesAndATest(t *testing.T) {
	bugs, err := bugsNamed(nil)
	require.NoError(t, err)
	for _, b := range bugs {
		require.NotEqual(t, release{b, b.Affected}.libraries(), release{b, b.Fixed}.libraries(), b.Name)
		require.True(t, b.Blind || b.Fixed != "", b.Name)
		require.False(t, b.Symptom.MatchString("") || !b.Blind && b.Function.MatchString(""), b.Name)
		for _, source := range b.Sources {
			require.FileExists(t, filepath.Join("../..", source))
		}
	}
	_, err = bugsNamed([]string{"curator-0"})
	require.EqualError(t, err, `bugs.yaml has no bug "curator-0"`)
}
