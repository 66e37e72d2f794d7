package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func goTest(expectFile string, args ...string) (string, error) {
	var out strings.Builder
	err := run(&out, expectFile, append([]string{"-vet=off"}, args...))
	return out.String(), err
}

func TestSkipsAreCountedByReason(t *testing.T) {
	out, err := goTest("", "-run=Passes|Skips", "./testdata/sample")
	require.NoError(t, err)
	assert.Regexp(t, `^ok  \t\S+/sample\t\S+

CPU s: \d+ in all, of which \d+ were sampled in tests

tests and subtests: 2 passed, 0 failed, 3 skipped
    2 skipped: it needs Redis
    1 skipped: no reason is given
$`, out)
}

func TestOnlyAnUnexpectedSkipFails(t *testing.T) {
	file := filepath.Join(t.TempDir(), "skips.txt")
	require.NoError(t, os.WriteFile(file, []byte("# a comment\n\nit needs Redis\n"), 0o666))
	_, err := goTest(file, "-run=Passes|Skips$", "./testdata/sample")
	require.NoError(t, err)
	_, err = goTest(file, "-run=Passes|Skips", "./testdata/sample")
	require.ErrorContains(t, err, "sample.TestSkipsSilently was skipped")
	assert.NotContains(t, err.Error(), "Redis")
}

func TestFailuresKeepTheirOutput(t *testing.T) {
	out, err := goTest("", "./testdata/sample", "./testdata/broken")
	require.Error(t, err)
	assert.Regexp(t, `--- FAIL: TestFails .*\n +sample_test.go:\d+: wrong sum\n`, out)
	assert.Contains(t, out, "last words")
	assert.Contains(t, out, "undefined: undeclared")
	assert.Regexp(t, `(?m)^FAIL\t\S+/sample\t`, out)
	assert.Regexp(t, `(?m)^FAIL\t\S+/broken \[build failed\]`, out)
	assert.NotContains(t, out, "noise")
	assert.NotContains(t, out, "=== RUN")
}

func TestOtherLinesAndUnfinishedPackagesAreShown(t *testing.T) {
	var out strings.Builder
	const input = "a warning\n" + `{"Action": "output", "Package": "p", "Test": "T", "Output": "so far\n"}`
	require.NoError(t, newPrinter(&out).read(strings.NewReader(input)))
	assert.Equal(t, "a warning\nso far\nFAIL\tp\t[did not end]\n", out.String())
}

func TestARunWithoutAPassFails(t *testing.T) {
	_, err := goTest("", "-run=Renamed", "./testdata/sample")
	require.ErrorContains(t, err, "no test has passed")
}

func TestASecondPassComesFromTheCache(t *testing.T) {
	_, err := goTest("", "-run=Passes", "./testdata/sample")
	require.NoError(t, err)
	out, err := goTest("", "-run=Passes", "./testdata/sample")
	require.NoError(t, err)
	assert.Contains(t, out, "(cached)")
}
