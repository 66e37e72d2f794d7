//go:build linux

package zootest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// delve is the version that this test takes if none is installed.
const delve = "github.com/go-delve/delve/cmd/dlv@v1.27.2"

// findDelve returns the debugger, or why there is none.
func findDelve(t *testing.T) (file string, err error) {
	if file, err := exec.LookPath("dlv"); err == nil {
		return file, nil
	}
	dir := t.TempDir()
	c := exec.Command("go", "install", delve)
	c.Env = append(os.Environ(), "GOBIN="+dir, "GOFLAGS=")
	if out, err := c.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return filepath.Join(dir, "dlv"), nil
}

// A debugger stops before the event that was asked for, with the programs where they are, and the run can be
// ended from there: what docs/debugging.md promises.
func TestADebuggerStopsBeforeAnEvent(t *testing.T) {
	slowtest.LongOnly(t, "it builds the debugger")
	dlv, err := findDelve(t)
	if err != nil {
		t.Skipf("Delve cannot be had here: %v", err)
	}
	dir := t.TempDir()
	binary, script := filepath.Join(dir, "zootest.test"), filepath.Join(dir, "script")
	out, err := exec.Command("go", "test", "-c", "-ldflags=", "-o", binary, ".").CombinedOutput() // the one that runs has no symbols
	require.NoError(t, err, string(out))
	require.NoError(t, os.WriteFile(script, []byte("continue\nstack 8\ngoroutines -with user -exec bt\nexit\n"), 0o666))
	c := exec.Command(dlv, "exec", "--allow-non-terminal-interactive=true", "--init", script, binary, "--", "-test.run=^Fine$", "-zoobreak.seed=3", "-zoobreak.break=80")
	c.Env = append(os.Environ(), victimsOnly+"=1")
	out, err = c.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Contains(t, string(out), "zootest.(*goTest).stopBefore", "where it has stopped")
	require.Contains(t, string(out), "zootest.alone", "where the program stands")
}
