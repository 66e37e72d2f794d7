package zootest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var oneLine = regexp.MustCompile(`In one line:   (zb1:\S+)`)

// A log is enough to reproduce: the line of a failure is a plan.
func TestTheLineOfAFailureReproducesIt(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Broken$")
	require.False(t, passed)
	line := oneLine.FindStringSubmatch(output)
	require.NotNil(t, line, output)
	require.LessOrEqual(t, len(line[1]), 1000)
	r, err := hunt.ParseLine(line[1])
	require.NoError(t, err)
	require.Equal(t, "github.com/zoobreak/zoobreak/zootest", r.Package)

	passed, output = victim(t, t.TempDir(), "^Broken$", "-zoobreak.plan="+line[1])
	require.False(t, passed)
	require.Contains(t, output, r.Rule)

	t.Setenv("ZOOBREAK_PLAN", line[1])
	passed, output = victim(t, t.TempDir(), "^(Broken|Fine)$")
	require.False(t, passed)
	require.Contains(t, output, "--- FAIL: Broken")
	require.Contains(t, output, "--- SKIP: Fine", "what all packages are told is for one test")
	require.Contains(t, output, "ZOOBREAK_PLAN is a plan of Broken")
}

// What machines read: attributes, an annotation at the line of the failure, the summary of the step.
func TestABuildServerIsTold(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	summary := filepath.Join(dir, "summary.md")
	t.Setenv("GITHUB_ACTIONS", "true")
	t.Setenv("GITHUB_WORKSPACE", filepath.Dir(dir))
	t.Setenv("GITHUB_STEP_SUMMARY", summary)
	passed, output := victim(t, dir, "^Broken$")
	require.False(t, passed)
	for _, name := range []string{"seed [0-9]+", "tier B", "digest [0-9a-f]{16}", "signature ME-effect: .*"} {
		require.Regexp(t, `=== ATTR +Broken zoobreak\.`+name, output)
	}
	require.Regexp(t, `(?m)^::error file=`+filepath.Base(dir)+`/zootest_test.go,line=\d+,title=Lost update under a lock%2C rule ME-effect \[\w+\]::Lost update under a lock, rule ME-effect .*%0A.*zb1:`, output)
	b, err := os.ReadFile(summary)
	require.NoError(t, err)
	require.Contains(t, string(b), "ME-effect")
	require.Contains(t, string(b), "-run '^Broken$' github.com/zoobreak/zoobreak/zootest -zoobreak.plan=zb1:")

	passed, output = victim(t, dir, "^Needless$")
	require.True(t, passed)
	require.Regexp(t, `(?m)^::warning file=.*unused acceptance::ME-belief was never violated here$`, output)
	require.Contains(t, output, `"ME-belief" is accepted, and no finding matches it`)
}

// Reports go where go test keeps artifacts, if it does.
func TestArtifacts(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	slowtest.Mark(t)
	dir := t.TempDir()
	_, output := victim(t, dir, "^Broken$", "-test.artifacts", "-test.outputdir="+dir)
	page := regexp.MustCompile(`Report:        (\S+)`).FindStringSubmatch(output)
	require.NotNil(t, page, output)
	require.True(t, strings.HasPrefix(page[1], filepath.Join(dir, "_artifacts")), page[1])
	require.FileExists(t, page[1])
}

// Hunts that are to run in parallel take turns, and find what they find alone.
func TestParallelHuntsTakeTurns(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Together$")
	require.True(t, passed, output)
	require.Equal(t, 2, strings.Count(output, " seeds passed"))
}

// Who waits for ever for what nobody holds is found, and told where.
func TestAProgramThatNeverEnds(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Gap$")
	require.False(t, passed)
	require.Regexp(t, `program-stuck \[bug\]: .* client B is blocked \(chan receive\) at zootest_test\.go:\d+ \(zootest\.forgotten\)`, output)
	t.Setenv("ZOOTEST_FIXED", "1")
	passed, output = victim(t, dir, "^Gap$")
	require.True(t, passed, output)
}

// A hunt that has no time left says how far it came, and does not die.
func TestTheDeadlineIsKept(t *testing.T) {
	slowtest.LongOnly(t, "it hunts for seconds of real time")
	passed, output := victim(t, t.TempDir(), "^Fine$", "-zoobreak.seeds=1..1000000", "-test.timeout=10s")
	require.True(t, passed, output)
	require.Regexp(t, `The hunt stopped after \d+ seeds, because the test's timeout is near\.`, output)
	require.NotContains(t, output, "panic: test timed out")
}

// What is kept in reserve is of the whole timeout, and not for the next hunt to take.
func TestAHuntWithoutTimeFails(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^NearTimeout$", "-zoobreak.seeds=1..1000000", "-test.timeout=61s")
	require.False(t, passed, output)
	require.Contains(t, output, "nothing was run: the -timeout of 10m0s, which covers all tests of the package, is nearly used up")
	require.NotContains(t, output, "prove nothing")
	require.NotContains(t, output, "panic: test timed out")
}

// Fresh seeds are named, so that they can be run again.
func TestFreshSeeds(t *testing.T) {
	slowtest.Mark(t)
	passed, output := victim(t, t.TempDir(), "^Fine$", "-zoobreak.seeds=", "-zoobreak.for=500ms")
	if strings.Contains(output, advice.Unfired) { // a busy machine makes only one run, and none of its faults may fire
		passed, output = victim(t, t.TempDir(), "^Fine$", "-zoobreak.seeds=", "-zoobreak.for=15s")
	}
	require.True(t, passed, output)
	require.Regexp(t, `The seeds were new: \d{7,}\.\.\d{7,}\.`, output)
}

// Without a debugger one sees where everybody stands before an event.
func TestStoppingBeforeAnEvent(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Fine$", "-zoobreak.seeds=", "-zoobreak.seed=3", "-zoobreak.break=80")
	require.True(t, passed, output)
	require.Contains(t, output, "before event 80, after\n")
	require.Regexp(t, `(?s) 79 .*synctest bubble.*zootest\.alone`, output)
	passed, output = victim(t, t.TempDir(), "^Fine$", "-zoobreak.seeds=", "-zoobreak.seed=3", "-zoobreak.break=300000000")
	require.False(t, passed)
	require.Contains(t, output, "the run has only")
}

func TestAFailureFitsOnOneScreen(t *testing.T) {
	slowtest.ShortSeeds(t)
	for _, variable := range []string{"CI", "GITHUB_ACTIONS", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION"} {
		t.Setenv(variable, "")
	}
	dir := t.TempDir()
	_, output := victim(t, dir, "^Broken$", "-test.v=false")
	require.LessOrEqual(t, strings.Count(output, "\n"), 24, output)
	require.NotRegexp(t, "zb1:|Results", output)
	write := regexp.MustCompile(`writes db.* (zootest_test.go:\d+) alone.*<- breaks the rule here`).FindStringSubmatch(output)
	require.NotNil(t, write, output)
	require.Contains(t, output, write[1]+": Lost update", "the failure is at that line")

	t.Setenv("CI", "true")
	_, output = victim(t, dir, "^Broken$", "-test.v=false")
	require.Contains(t, output, write[1]+": Lost update", "so is that of the saved plan")
	require.Regexp(t, oneLine, output)
}
