package library_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/scenarios/spec"
)

// For every saved plan of the bug zoo and of the naive recipes, the saved directory gets the results of the run.
func TestASavedRunIsJudgedLikeTheRun(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	byName := map[string]*scenarios.Scenario{}
	for _, s := range library.All() {
		byName[s.Name] = s
	}
	for _, pattern := range []string{"../testdata/bugs/*.json", "../catalogue/testdata/naive/*.json"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		failed := 0
		for _, file := range files {
			b, err := os.ReadFile(file)
			require.NoError(t, err)
			p, err := scenarios.ParsePlan(b)
			require.NoError(t, err)
			s := byName[p.Scenario]
			ran, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
			again := scenarios.Recheck(s, p, savedWithoutResults(t, ran))
			require.Equal(t, ran.Checks, again.Checks, file)
			require.Equal(t, ran.Verdict, again.Verdict, file)
			if ran.Verdict == outcome.Fail {
				failed++
			}
		}
		require.Greater(t, failed, len(files)*3/4, "%s: most plans must fail, or equal verdicts show little", pattern)
	}
}

// savedWithoutResults writes a run's directory without the results of its checkers, and reads it back.
func savedWithoutResults(t *testing.T, ran *outcome.Outcome) *outcome.Outcome {
	dir, bare := t.TempDir(), *ran
	bare.Checks, bare.Verdict = nil, outcome.Pass
	require.NoError(t, hunt.SaveOutcome(dir, &bare))
	saved, err := hunt.LoadOutcome(dir)
	require.NoError(t, err)
	return saved
}

func checkerNames(s *scenarios.Scenario) []string { return checkersOfPlan(s, s.Draw(1)) }

func checkersOfPlan(s *scenarios.Scenario, p *scenarios.Plan) (names []string) {
	for _, c := range s.CheckersFor(p).All() {
		names = append(names, c.Name())
	}
	return names
}

func TestCheckersDoNotDependOnTheScenariosName(t *testing.T) {
	t.Parallel()
	for _, s := range library.All() {
		renamed := *s
		renamed.Name = "mine"
		require.Equal(t, checkerNames(s), checkersOfPlan(&renamed, s.Draw(1)), s.Name)
	}
	derived, _, err := spec.Read([]byte(`{"scenario":1,"name":"mine","like":"recipe-lock"}`))
	require.NoError(t, err)
	require.Equal(t, checkerNames(library.Find("recipe-lock")), checkerNames(derived))
	require.Subset(t, checkerNames(derived), []string{"lock", "programs", "invariants", "witness", "linear-znode", "linear-lock"})
}
