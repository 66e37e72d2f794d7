//go:build linux && (amd64 || arm64)

package trap_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestNullPointersAreRefusedWhereLinuxRefusesThem(t *testing.T) {
	slowtest.EndToEnd(t)
	binary := filepath.Join(t.TempDir(), "null")
	out, err := exec.Command("cc", "-o", binary, "testdata/null.c").CombinedOutput()
	require.NoError(t, err, "%s", out)
	onLinux, err := exec.Command(binary).Output()
	require.NoError(t, err)
	require.Contains(t, string(onLinux), "uname(N): Bad address")
	assert.Equal(t, strings.TrimSpace(string(onLinux)), run(t, 1, binary))
}
