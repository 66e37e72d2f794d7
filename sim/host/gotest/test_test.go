package gotest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// make overlay runs this with each release of Go.
func TestThisReleaseHasThePrivateFields(t *testing.T) {
	t.Run("inner", func(t *testing.T) {
		lineage, err := gotest.Lineage(t)
		require.NoError(t, err)
		require.Len(t, lineage, 3, "the subtest, the test and the root")
		require.NotEmpty(t, lineage[0].Creator())
	})
}
