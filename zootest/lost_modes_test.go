package zootest

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// requireFailsOnlyAtLevel2 runs a victim that is correct, and has a warning.
func requireFailsOnlyAtLevel2(t *testing.T, pattern, warning string) {
	t.Helper()
	for level, passes := range map[string]bool{"1": true, "2": false} {
		t.Setenv("ZOOBREAK_STRICT", level)
		passed, output := victim(t, t.TempDir(), pattern)
		require.Equal(t, passes, passed, "level %s: %s", level, output)
		require.Contains(t, output, warning)
		require.NotContains(t, output, "rule ", "no run has a finding")
	}
}

func TestALostTierBIsInTheTestsResult(t *testing.T) {
	t.Setenv("ZOOBREAK_STRICT", "2")
	passed, output := victim(t, t.TempDir(), "^Fine$")
	require.True(t, passed, "plain go test has lost nothing: %s", output)

	lost, err := json.Marshal(warnings.ModeLost("tier B", "go1.99.0", "no replay is exact", "select another release"))
	require.NoError(t, err)
	t.Setenv(self.TierBLostEnv, string(lost))
	if !guest.Exact {
		requireFailsOnlyAtLevel2(t, "^Fine$", "zootest: warning: Fine: tier B cannot work on go1.99.0: no replay is exact")
		t.Setenv("ZOOBREAK_STRICT", "2")
		t.Setenv("ZOOBREAK_ACCEPT", "toolchain-limit: tier B")
	}
	passed, output = victim(t, t.TempDir(), "^Fine$")
	require.True(t, passed, output)
}

func TestLostCoverageIsInTheTestsResult(t *testing.T) {
	requireFailsOnlyAtLevel2(t, "^CoveredByALaterGo$", "zootest: warning: CoveredByALaterGo: cover cannot work on go1.99.0")
}
