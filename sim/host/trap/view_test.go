//go:build linux && (amd64 || arm64)

package trap_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheRealUserAndCoreAreHidden(t *testing.T) {
	slowtest.EndToEnd(t)
	binary := filepath.Join(t.TempDir(), "machine")
	out, err := exec.Command("cc", "-O1", "-o", binary, "testdata/machine.c").CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Equal(t, shownMachine, run(t, 1, binary))
}
