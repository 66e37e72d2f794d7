package main

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachPlanHasItsSignatureAndARow(t *testing.T) {
	const dir = "../../../examples"
	plans, err := plansIn(dir)
	require.NoError(t, err)
	used := map[string]bool{}
	for _, p := range plans {
		e, listed := exampleOf(p.file)
		used[e.dir+"/"+e.plans] = true
		assert.True(t, listed || p.Package != "", "%s needs a row in table.go", p.file)
		assert.True(t, p.Signature != "" || e.prints != "", "%s records no signature; keep it with zoobreak plans", p.file)
		if filepath.Ext(e.program) == ".yaml" {
			assert.FileExists(t, filepath.Join(dir, e.dir, e.program))
		}
		for _, r := range e.edits {
			text, err := os.ReadFile(filepath.Join(dir, e.dir, e.editedFile()))
			require.NoError(t, err)
			assert.Contains(t, string(text), r.old, p.file)
		}
	}
	for _, e := range examples {
		assert.True(t, used[e.dir+"/"+e.plans], "no plan uses the row of %s/%s", e.dir, e.plans)
	}
}

func TestSomethingRunsEachScenarioFile(t *testing.T) {
	const dir = "../../../examples"
	// Go tests run the first three, and the Maven tests of their folders run the others.
	run := []string{
		"tests/node/store.yaml", "wallet/wallet.yaml", "deploy/service.yaml",
		"bookkeeper/bookkeeper.yaml", "helix/helix.yaml", "kafka/kafka.yaml",
	}
	jobs, err := replayer{examples: dir}.jobs()
	require.NoError(t, err)
	for _, j := range jobs {
		if path.Ext(j.program) == ".yaml" {
			run = append(run, path.Join(j.dir, j.program))
		}
	}
	committed, err := filesIn(os.DirFS(dir), ".yaml")
	require.NoError(t, err)
	slices.Sort(run)
	assert.ElementsMatch(t, committed, slices.Compact(run), "a scenario file needs a plan, or a row in unplanned")
}

func TestAnotherFailureIsNoReproduction(t *testing.T) {
	run := []byte(`{"verdict": "fail", "checks": [{"verdict": "fail", "findings": [{"signature": "a"}]}]}`)
	assert.NoError(t, shows(run, "a"))
	assert.EqualError(t, shows(run, "b"), `it shows ["a"], and not "b"`)
	assert.Error(t, shows(nil, "a"))
}

func TestABrokenBuildIsNoReproduction(t *testing.T) {
	const signature = "always: noOrderIsPlacedTwice"
	failure := []byte("java.lang.AssertionError: Invariant broken, rule always [bug]: ...")
	assert.True(t, mavenShows(failure, false, signature, false))
	assert.False(t, mavenShows(failure, false, "eventually: done", false), "another rule")
	assert.False(t, mavenShows([]byte("COMPILATION ERROR"), false, signature, false))
	assert.True(t, mavenShows([]byte("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), true, signature, true))
	assert.False(t, mavenShows([]byte("Tests run: 1, Failures: 0, Errors: 0, Skipped: 1"), true, signature, true), "a skipped test")
}
