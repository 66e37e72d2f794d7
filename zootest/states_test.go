package zootest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// racy writes without a lock under half of all noises, and under the other half once its timing has moved.
func racy(p *Process) {
	if p.Name() == "client A" || p.Seed().Chance(1, 2) == (os.Getenv("ZOOTEST_MOVED") == "") {
		alone(p)
	}
}

// withNeighbors gives a victim the default that users have.
const withNeighbors = "-zoobreak.no-neighbors=false"

// stateIn asks a test about its one saved plan, as the command does.
func stateIn(t *testing.T, dir, test, refresh string) hunt.Kept {
	t.Helper()
	file := filepath.Join(t.TempDir(), "told")
	t.Setenv(hunt.PlansEnv, file)
	t.Setenv(hunt.RefreshEnv, refresh)
	passed, output := victim(t, dir, test, withNeighbors, "-test.short")
	require.True(t, passed, output)
	told, err := hunt.ReadKept(file)
	require.NoError(t, err)
	require.Len(t, told, 1)
	return told[0]
}

// rewrite changes the one plan that a test has saved.
func rewrite(t *testing.T, dir string, change func(r *hunt.Repro)) {
	t.Helper()
	file := files(t, filepath.Join(dir, kept, "*.json"))[0]
	r, err := hunt.LoadRepro(file)
	require.NoError(t, err)
	change(r)
	require.NoError(t, ownfiles.WriteFile(file, r.JSON()))
}

// A plan that passes only by its timing is not fixed.
func TestAPlanThatMissesItsRaceStillFails(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Racy$", "-zoobreak.seeds=1..20", withNeighbors)
	require.False(t, passed, output)
	t.Setenv("ZOOTEST_MOVED", "1")
	k := stateIn(t, dir, "^Racy$", "")
	require.Equal(t, hunt.Fails, k.State, k.Says)
	require.Regexp(t, `the plan itself passes, but its neighbors failed \d+ of \d+ before, and 1 of \d+ now`, k.Says)
	plan := "-zoobreak.plan=" + k.File
	passed, output = victim(t, dir, "^Racy$", plan, withNeighbors)
	require.False(t, passed, output)
	passed, output = victim(t, dir, "^Racy$", plan, "-zoobreak.no-neighbors")
	require.True(t, passed, output)
	k = stateIn(t, dir, "^Racy$", "true")
	require.Equal(t, hunt.Fails, k.State, k.Says)
	require.True(t, k.Refreshed)
	require.Equal(t, hunt.Fails, stateIn(t, dir, "^Racy$", "").State)
}

// What a test expects is no failure of its plan, and a refresh looks for it also behind a plan that seems fixed.
func TestThePlanOfWhatIsExpected(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Expected$")
	require.True(t, passed, output)
	require.Equal(t, hunt.Expected, stateIn(t, dir, "^Expected$", "").State)
	rewrite(t, dir, func(r *hunt.Repro) { r.Plan.Idle = []int{1} })
	k := stateIn(t, dir, "^Expected$", "true")
	require.Equal(t, hunt.Expected, k.State, k.Says)
	require.True(t, k.Refreshed)
	require.Contains(t, k.Says, "its neighbors failed 0 of 20 now")
}
