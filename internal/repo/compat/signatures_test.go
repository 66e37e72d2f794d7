package compat

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Each release has saved plans of the bug zoo and of the naive recipes. A line of signatures.txt names one, and a signature of it.
func TestSavedPlansOfTheReleasesKeepTheirSignatures(t *testing.T) {
	t.Parallel()
	z, shown := cli{t: t, path: binary, dir: t.TempDir(), tier: "A"}, map[string]bool{}
	for _, plan := range savedPlans(t) {
		for _, signature := range signaturesIn(t, z.run("replay", plan, "--json")) {
			shown[filepath.Base(plan)+" "+signature] = true
		}
	}
	want, err := os.ReadFile("testdata/signatures.txt")
	require.NoError(t, err)
	for line := range strings.SplitSeq(strings.TrimSpace(string(want)), "\n") {
		assert.True(t, shown[line], "no plan shows this: %s", line)
	}
}

// runLine is the part of a JSON line of type "run" that the tests look at.
type runLine struct {
	Digest string
	Checks []struct {
		Findings []struct{ Signature, Formerly string }
	}
}

// signaturesIn returns the signature of each finding. If that matches a stored one, as a finer or a reworded signature does,
// the stored one replaces it.
func signaturesIn(t *testing.T, out output, stored ...string) (all []string) {
	for _, run := range decodeLines[runLine](t, out) {
		for _, check := range run.Checks {
			for _, f := range check.Findings {
				matches := func(s string) bool { return f.Formerly == s || strings.HasPrefix(f.Signature, s+"; ") }
				if i := slices.IndexFunc(stored, matches); i >= 0 && !slices.Contains(stored, f.Signature) {
					f.Signature = stored[i]
				}
				all = append(all, f.Signature)
			}
		}
	}
	return all
}

// savedPlans returns the files of the plans, each content once.
func savedPlans(t *testing.T) (all []string) {
	seen := map[string]bool{}
	for _, r := range releases {
		for _, dir := range []string{"scenarios/testdata/bugs", "scenarios/catalogue/testdata/naive"} {
			for _, plan := range filesBelow(t, filepath.Join(r.tree, dir), ".json") {
				content, err := os.ReadFile(plan)
				require.NoError(t, err)
				if key := filepath.Base(plan) + string(content); !seen[key] {
					seen[key], all = true, append(all, plan)
				}
			}
		}
	}
	return all
}

func decodeLines[T any](t *testing.T, out output) (all []T) {
	t.Helper()
	for line := range bytes.Lines(out.stdout) {
		var v T
		require.NoError(t, json.Unmarshal(line, &v), "%s", line)
		all = append(all, v)
	}
	return all
}

func filesBelow(t *testing.T, dir, extension string) (all []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == extension {
			all = append(all, path)
		}
		return err
	}))
	return all
}
