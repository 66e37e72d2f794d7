package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// calls returns a function that runs rows with one record, and returns the names of those that it started.
func calls(t *testing.T, rows ...row) func(budget time.Duration) (started []string, output string, _ error) {
	recordFile := filepath.Join(t.TempDir(), "record.json")
	return func(budget time.Duration) (started []string, _ string, err error) {
		var out strings.Builder
		err = runner{out: &out, recordFile: recordFile}.run(rows, budget)
		for _, r := range rows {
			if strings.Contains(out.String(), "== "+r.name+": started") {
				started = append(started, r.name)
			}
		}
		return started, out.String(), err
	}
}

func TestTheNextCallGoesOnWhereTheLastStopped(t *testing.T) {
	call := calls(t, check("first", 600, "true"), check("broken", 600, "false | true"), check("small", 1, "true"))
	started, _, err := call(time.Hour)
	require.NoError(t, err)
	require.Equal(t, []string{"first", "small"}, started, "the oldest row runs whatever it takes")

	started, output, err := call(time.Nanosecond)
	require.ErrorContains(t, err, "these rows have failed: broken")
	require.Contains(t, started, "broken")
	assert.Contains(t, output, "rows: 2 passed, 1 failed, 0 never run")

	started, output, err = call(0)
	require.NoError(t, err)
	assert.Empty(t, started)
	assert.Regexp(t, `broken +FAILED at [0-9a-f]{8}`, output)
}

func TestARowWithoutItsProgramsHasNotPassed(t *testing.T) {
	needy := check("needy", 1, "true", programs{{"/no/such/file", "its-package"}, {"sh", "dash"}})
	started, output, err := calls(t, needy)(time.Hour)
	require.ErrorContains(t, err, "no row could run")
	assert.Empty(t, started)
	assert.Regexp(t, `needy +never +1 +its-package\n`, output)
}

func TestAPatternMustMatchARow(t *testing.T) {
	_, err := selectRows(table, "^no-such-row$")
	require.ErrorContains(t, err, "no row matches")
}

func TestTheTableAndItsRecordAgree(t *testing.T) {
	known, err := readRecord("record.json")
	require.NoError(t, err)
	var names []string
	for _, r := range table {
		assert.NotContains(t, names, r.name)
		names = append(names, r.name)
		delete(known, r.name)
		output, err := exec.Command("bash", "-n", "-c", prelude+r.script).CombinedOutput()
		assert.NoError(t, err, "%s: %s", r.name, output)
	}
	assert.Empty(t, known, "these rows are gone")
}

// Otherwise a test that calls slowtest.LongOnly would never run.
func TestEveryPackageIsTestedAtFullSize(t *testing.T) {
	var patterns []string
	for _, r := range slices.Concat(claims, fullSizeTests) {
		for line := range strings.Lines(r.script) {
			line = strings.TrimSpace(line)
			if strings.HasPrefix(line, "tests ") && !strings.Contains(line, "-run") {
				patterns = append(patterns, slices.DeleteFunc(strings.Fields(line), func(word string) bool { return !strings.HasPrefix(word, "./") })...)
			}
		}
	}
	withTests := func(patterns string) []string {
		list := exec.Command("bash", "-c", `go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' `+patterns)
		list.Dir, list.Stderr = "../../..", os.Stderr
		listed, err := list.Output()
		require.NoError(t, err)
		return strings.Fields(string(listed))
	}
	assert.ElementsMatch(t, withTests("./..."), withTests(strings.Join(patterns, " ")))
}
