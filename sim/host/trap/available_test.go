package trap_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// This test is never skipped. It fails if the launcher is broken, and if the other tests are skipped without need.
func TestTheLauncherWorksExactlyWhereTheKernelAllowsIt(t *testing.T) {
	if missing := realproc.Missing(t); missing != "" {
		require.Error(t, trap.Available(), "the launcher works without %s", missing)
		return
	}
	require.NoError(t, trap.Available())
}
