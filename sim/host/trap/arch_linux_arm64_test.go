package trap_test

import (
	"debug/elf"
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const (
	counterInstruction = "mrs cntvct_el0"
	shownMachine       = "simd 1 hidden 0 0 signed 400000 loader 12288 user 65534 stack 12288 capabilities 1 -1"
)

var countingLoops = []string{"spin_and_count", "spin_and_count_plainly"}

// The kernel changes no register but R0, and compilers rely on that. The snapshot has a parked thread.
func TestInjectedCodeKeepsEveryRegister(t *testing.T) {
	slowtest.EndToEnd(t)
	binary := filepath.Join(t.TempDir(), "registers")
	out, err := exec.Command("cc", "-O1", "-pthread", "-o", binary, "testdata/registers_arm64.c").CombinedOutput()
	require.NoError(t, err, "%s", out)
	cache := newCache(t)
	for seed := range uint64(2) {
		output, use := branch{seed: seed, args: []string{binary}}.run(t, cache)
		assert.Equal(t, "1 0 E 1 0 1 1", output)
		assert.Equal(t, seed > 0, use.Restored, use.Why)
	}
}

func TestABinaryForAnotherProcessorIsRefusedByName(t *testing.T) {
	content, err := os.ReadFile("/bin/true")
	require.NoError(t, err)
	binary.LittleEndian.PutUint16(content[18:], uint16(elf.EM_X86_64))
	foreign := filepath.Join(t.TempDir(), "foreign")
	require.NoError(t, os.WriteFile(foreign, content, 0o755))
	w := newWorld(t, 1)
	w.start("/bin/sh", "-c", foreign)
	w.pass(time.Second)
	assert.Contains(t, fmt.Sprint(w.limits), foreign+", which is built for X86_64 and not for aarch64")
}

func TestWithoutPtraceNoProgramStarts(t *testing.T) {
	out, _ := testWithout(t, syscall.SYS_PTRACE, "TestTheLauncherWorksExactlyWhereTheKernelAllowsIt")
	assert.Contains(t, out, "--- PASS: TestTheLauncher")
}
