//go:build linux && (amd64 || arm64)

package child

import (
	"os"
	"slices"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
)

// stoppedLauncher returns a thread whose code is read-only.
func stoppedLauncher(t testing.TB) *Thread {
	realproc.Need(t)
	launcher, err := Start(Command{Path: "/proc/self/exe", Dir: "/"}, Policy{})
	require.NoError(t, err)
	t.Cleanup(launcher.Process.group.Close)
	return launcher
}

func TestAPatchChangesReadOnlyCodeUntilItIsUndone(t *testing.T) {
	l := stoppedLauncher(t)
	code := func() [3]byte {
		b, ok := Load[[3]byte](l, l.pc)
		require.True(t, ok)
		return b
	}
	before := code()
	require.False(t, l.Write(l.pc, []byte{1}))
	undo, err := l.Process.patch(l.pc, []byte{1, 2, 3})
	require.NoError(t, err)
	assert.Equal(t, [3]byte{1, 2, 3}, code())
	require.NoError(t, l.Process.write(edit{l.pc, []byte{4, 5}}, edit{}, edit{l.pc + 1, []byte{6}}))
	assert.Equal(t, [3]byte{4, 6, 3}, code())
	require.NoError(t, l.Process.write(undo))
	assert.Equal(t, before, code())
}

func TestTheFirstEditThatFailsIsReported(t *testing.T) {
	l := stoppedLauncher(t)
	assert.ErrorIs(t, l.Process.write(edit{0, []byte{1}}, edit{l.pc, []byte{1}}), syscall.EIO)
}

func TestATracerMakesItsTransfersInOrder(t *testing.T) {
	l, read := stoppedLauncher(t), make([]byte, 3)
	require.NoError(t, l.Process.openMemory())
	require.NoError(t, l.Process.transferAsTracer(l.Process.mem, slices.Concat(
		edit{l.pc, []byte{1, 2, 3}}.as(syscall.SYS_PWRITE64), edit{l.pc + 1, []byte{4}}.as(syscall.SYS_PWRITE64), edit{l.pc, read}.as(syscall.SYS_PREAD64))))
	assert.Equal(t, []byte{1, 4, 3}, read)
}

// Many kernels let a write pass without a tracer, so the tracer reads the status of the process instead.
func TestATracerIsAttachedOnlyDuringItsTransfers(t *testing.T) {
	const untraced = "TracerPid:\t0\n"
	l, processors := stoppedLauncher(t), affinity.Allowed()
	file, err := os.Open(l.Proc("status"))
	require.NoError(t, err)
	defer file.Close()
	for range 100 {
		during := make([]byte, pageSize)
		require.NoError(t, l.Process.transferAsTracer(int(file.Fd()), edit{0, during}.as(syscall.SYS_PREAD64)))
		after, err := os.ReadFile(file.Name())
		require.NoError(t, err)
		require.Regexp(t, `TracerPid:\t[1-9]`, string(during))
		require.Contains(t, string(after), untraced)
		require.Equal(t, processors, affinity.Allowed())
	}
}

func BenchmarkWriteAsTracer(b *testing.B) {
	l := stoppedLauncher(b)
	require.NoError(b, l.Process.openMemory())
	for b.Loop() {
		require.NoError(b, l.Process.transferAsTracer(l.Process.mem, edit{l.pc, []byte{1}}.as(syscall.SYS_PWRITE64)))
	}
}

func TestAPathIsPaddedWithoutChangingItsMeaning(t *testing.T) {
	assert.Equal(t, "/a/b", pathForKernel("/a/b", 4))
	assert.Equal(t, "///a/b", pathForKernel("/a/b", 6))
	assert.Equal(t, "a/b", pathForKernel("a/b", 3))
	assert.Equal(t, "./a/b", pathForKernel("a/b", 4))
	assert.Equal(t, ".///a/b", pathForKernel("a/b", 7))
	assert.Equal(t, "/"+executablePath, pathForKernel("", len(executablePath)+1))
}
