package zootest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// requireNoVerdict runs a victim that is correct, and has lost a mode.
func requireNoVerdict(t *testing.T, pattern, cause string) {
	t.Helper()
	passed, output := victim(t, t.TempDir(), pattern)
	require.False(t, passed, output)
	require.Regexp(t, "zootest: no verdict: "+cause+`.*\n.*Remedy: .*\n.*"toolchain-limit"`, output)
	require.NotRegexp(t, "rule |bug|passed", output)
}

func TestLostCoverageIsInTheTestsResult(t *testing.T) {
	slowtest.ShortSeeds(t)
	requireNoVerdict(t, "^CoveredByALaterGo$", "cover cannot work on go1.99.0")
}
