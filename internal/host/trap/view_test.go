//go:build linux && amd64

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
	assert.Equal(t, "core 0 apic 0 sse2 1 user 65534 stack 4096 capabilities 1 -1", run(t, 1, binary))
}
