package zootest

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// requireNoVerdict runs a victim that is correct, and has lost a mode.
func requireNoVerdict(t *testing.T, pattern, cause string) {
	t.Helper()
	passed, output := victim(t, t.TempDir(), pattern)
	require.False(t, passed, output)
	require.Regexp(t, "zootest: no verdict: "+cause+`.*\n.*Remedy: .*\n.*"toolchain-limit"`, output)
	require.NotRegexp(t, "rule |bug|passed", output)
}

func TestALostTierBIsInTheTestsResult(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Fine$")
	require.True(t, passed, "plain go test has lost nothing: %s", output)

	lost, err := json.Marshal(warnings.ModeLost("tier B", "go1.99.0", "no replay is exact", "select another release"))
	require.NoError(t, err)
	t.Setenv(self.TierBLostEnv, string(lost))
	if !guest.Exact {
		requireNoVerdict(t, "^Fine$", "tier B cannot work on go1.99.0: no replay is exact")
		t.Setenv("ZOOBREAK_ACCEPT", "toolchain-limit: tier B")
	}
	passed, output = victim(t, t.TempDir(), "^Fine$")
	require.True(t, passed, output)
}

func TestLostCoverageIsInTheTestsResult(t *testing.T) {
	slowtest.ShortSeeds(t)
	requireNoVerdict(t, "^CoveredByALaterGo$", "cover cannot work on go1.99.0")
}
