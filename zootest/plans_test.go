package zootest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// calm is a plan of a test in the small world, without faults.
func calm(test string) *hunt.Repro {
	p := scenario(test, small.orDefault(), nil).Draw(1)
	p.Faults = nil
	return &hunt.Repro{Version: hunt.ReproVersion, Package: thisPackage(), Plan: p}
}

// keeping returns the directory of a package that has saved a plan.
func keeping(t *testing.T, file string, r *hunt.Repro) (dir string) {
	t.Helper()
	dir = t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(dir, kept), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, kept, file), r.JSON(), 0o666))
	return dir
}

func TestAPlanOfAnotherScenarioFailsTheTestThatItIsNamedFor(t *testing.T) {
	for _, test := range []string{"Fine", "Expected"} {
		passed, output := victim(t, keeping(t, test+"-1.json", calm("Mistyped")), "^"+test+"$")
		require.False(t, passed)
		require.Contains(t, output, test+`-1.json: the plan is for scenario "Mistyped"`)
	}
}

func TestAPlanOfATestThatIsGone(t *testing.T) {
	dir := keeping(t, "Old-1.json", calm("Old/case"))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte("func Fine(t *testing.T) {}\nfunc Older(t *testing.T) {}\n// func Old(t *testing.T) {}\n"), 0o666))
	passed, output := victim(t, dir, "^Fine$")
	require.False(t, passed)
	require.Contains(t, output, "Old-1.json is a plan of Old/case, and this package has no such test")

	t.Setenv("ZOOBREAK_PLAN", filepath.Join(kept, "Old-1.json"))
	passed, output = victim(t, dir, "^Fine$")
	require.False(t, passed)
	require.Contains(t, output, "ZOOBREAK_PLAN is a plan of Old/case, and this package has no such test")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "b_test.go"), []byte("func Old(t *testing.T) {}\n"), 0o666))
	passed, output = victim(t, dir, "^Fine$")
	require.True(t, passed, output)
	require.Contains(t, output, "nothing is tested unless that test runs")
}

func TestAPlanThatPassesSaysWhatItSaw(t *testing.T) {
	passed, output := victim(t, keeping(t, "Fine-1.json", calm("Fine")), "^Fine$",
		"-zoobreak.plan="+filepath.Join(kept, "Fine-1.json"), "-zoobreak.verbose")
	require.True(t, passed, output)
	require.Contains(t, output, "Saw ")
	require.NotContains(t, output, "hardest fault")
}

// The warning is seen without -v.
func TestDriftedPlansAreCounted(t *testing.T) {
	slowtest.ShortSeeds(t)
	r := calm("Fine")
	r.Signature, r.Fired = "ME-effect: once", []string{"a fault that is no more"}
	dir := keeping(t, "Fine-1.json", r)
	require.NoError(t, os.WriteFile(filepath.Join(dir, kept, "Fine-2.json"), calm("Fine").JSON(), 0o666))
	passed, output := victim(t, dir, "^Fine$", "-test.v=false")
	require.True(t, passed, output)
	require.Contains(t, output, "zootest: warning: Fine: plans that have drifted, and test nothing: 1 of 2")
}

func TestFilesAmongThePlansThatNoTestRuns(t *testing.T) {
	slowtest.ShortSeeds(t)
	dir := keeping(t, "Fine-1.json.orig", calm("Fine"))
	other := filepath.Join(dir, kept, "dump.json")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte("func Fine(t *testing.T) {}\n"), 0o666))
	require.NoError(t, os.WriteFile(other, []byte("["), 0o666))
	passed, output := victim(t, dir, "^Fine$")
	require.True(t, passed, output)
	require.Regexp(t, `no test runs the plan \S*Fine-1.json.orig.*\n.*plan-untested.*\n.*no test runs \S*dump.json: line 1`, output)

	require.NoError(t, os.Truncate(other, 3<<30))
	passed, output = victim(t, dir, "^Fine$")
	require.False(t, passed)
	require.Contains(t, output, "dump.json: it has more than 1024 MiB")
}

func init() {
	victims = append(victims, testing.InternalTest{Name: "Table", F: func(t *testing.T) {
		t.Run("first case", func(t *testing.T) {
			Hunt(t, small, idles, NoFaults(), Accept("run-undecided", "only its plans matter"))
		})
		t.Run("skipped", func(t *testing.T) { t.Skip("its plans must still count as having a test") })
		t.Run("filtered", func(t *testing.T) { t.Error("the flag leaves it out") })
	}})
}

func TestAPlanOfASubtestThatIsGone(t *testing.T) {
	const spelledOut, computed = `func Table() { "first case"; "only on Tuesdays" }`, `func Table() {}`
	for _, c := range []struct {
		owner, source string
		passes        bool
	}{
		{"Table/old", spelledOut, false},
		{"Table", spelledOut, false},
		{"Table/first_case/inner", spelledOut, false},
		{"Table/skipped", spelledOut, true},
		{"Table/skipped/inner", spelledOut, true},
		{"Table/filtered", spelledOut, true},
		{"Table/filtered/inner", spelledOut, true},
		{"Table/only_on_Tuesdays", spelledOut, true},
		{"Table/size=3", computed, true},
	} {
		dir := keeping(t, "a.json", calm(c.owner))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte(c.source), 0o666))
		passed, output := victim(t, dir, "^Table$/(first|skipped)", "-zoobreak.seeds=1..1")
		require.Contains(t, output, "--- SKIP: Table/skipped")
		require.Equal(t, c.passes, passed, "%s\n%s", c.owner, output)
		require.Equal(t, !c.passes, strings.Contains(output, "a.json is a plan of "+c.owner+", and this package has no such test"), output)
	}
}
