package zootest

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// What is expected is told, and fails nothing; that it is no longer there does. The plan that showed it is enough the next time.
func TestWhatIsExpected(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Expected$")
	require.True(t, passed, output)
	require.Contains(t, output, "ME-effect [bug]")
	require.Regexp(t, `To reproduce:  go test .*-run '\^Expected\$'`, output)
	require.Len(t, files(t, filepath.Join(dir, "testdata/zoobreak/Expected-*.json")), 1)

	passed, output = victim(t, dir, "^Expected$", "-zoobreak.seeds=no range")
	require.True(t, passed, output)
	require.Contains(t, output, "ME-effect [bug]")
	require.Len(t, files(t, filepath.Join(dir, "zoobreak-out/Expected-*/report.html")), 1)

	t.Setenv("ZOOTEST_FIXED", "1")
	passed, output = victim(t, dir, "^Expected$")
	require.False(t, passed)
	require.Contains(t, output, `"ME-effect: update lost with a live session" is expected, and did not show in 3 `)
}

// A test may hunt fewer seeds than is usual, but a flag counts more.
func TestFewSeeds(t *testing.T) {
	slowtest.ShortSeeds(t)
	_, output := victim(t, t.TempDir(), "^Few$", "-zoobreak.seeds=")
	require.Regexp(t, `\b2 seeds passed`, output)
	_, output = victim(t, t.TempDir(), "^Few$")
	require.Regexp(t, `\b3 seeds passed`, output)
}
