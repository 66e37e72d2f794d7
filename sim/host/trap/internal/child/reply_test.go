//go:build linux && (amd64 || arm64)

package child

import (
	"math"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

// oldKernel does to replies the worst that a kernel without Linux commit cce436aafc2a can: a thread with a signal sees its
// reply before it has made its wait killable, unless a request for a descriptor has made it do so. It then ends its call
// with ERESTARTSYS.
type oldKernel struct {
	thread   *Thread
	killable uint64 // the notification whose wait is
	lost     int
}

func (k *oldKernel) intercept(request uintptr, argument unsafe.Pointer) {
	switch id := *(*uint64)(argument); {
	case request == ioctlAddFD:
		k.killable = id
	case request == ioctlSend && id != k.killable && k.thread.Signals().due() != 0:
		const restart = -512
		*(*response)(argument) = response{id: id, value: restart}
		k.lost++
	}
}

// stoppedInWrite runs a shell up to its first write. Its calls of kill are not trapped.
func stoppedInWrite(t *testing.T, script string) *Thread {
	realproc.Need(t)
	var policy Policy
	for number := range uint32(512) {
		if number != syscall.SYS_WRITE && number != syscall.SYS_EXECVE && number != syscall.SYS_EXIT_GROUP {
			policy.Native = append(policy.Native, number)
		}
	}
	thread, err := Start(Command{Path: "/bin/sh", Args: []string{"sh", "-c", script}, Dir: "/"}, policy)
	require.NoError(t, err)
	t.Cleanup(thread.Process.Group().Close)
	for thread.Number != syscall.SYS_WRITE {
		require.NoError(t, thread.Continue())
	}
	return thread
}

// signaledWrite runs a shell up to its first write, signals it, answers that the write is done, and reports whether the shell writes again.
func signaledWrite(t *testing.T, signal func(*Thread)) (again bool, lost int) {
	thread := stoppedInWrite(t, "trap : USR1; echo once")
	k := oldKernel{thread: thread}
	thread.Process.group.intercept = k.intercept
	signal(thread)
	require.NoError(t, thread.Return(int64(thread.Args[2])))
	return thread.Number == syscall.SYS_WRITE, k.lost
}

func TestAReplyAfterASignalIsNotLost(t *testing.T) {
	again, lost := signaledWrite(t, func(thread *Thread) { syscall.Tgkill(thread.Process.pid, thread.tid, syscall.SIGUSR1) })
	require.True(t, again && lost == 1, "a signal that this package does not know of must lose the reply")

	again, lost = signaledWrite(t, func(thread *Thread) { thread.Signal(syscall.SIGUSR1) })
	assert.False(t, again)
	assert.Zero(t, lost)
}

// The real kernel must hand the request to the thread, and not reject it beforehand. The thread's wait is then killable,
// which /proc shows as a disk sleep, although no signal has come.
func TestARequestForADescriptorMakesTheWaitKillable(t *testing.T) {
	signaledWrite(t, func(thread *Thread) {
		require.Equal(t, syscall.EBADF, thread.addDescriptor(math.MaxInt32, thread.Process.group.lifeline))
		assert.Eventually(t, func() bool {
			status, _ := os.ReadFile(thread.Proc("status"))
			return strings.Contains(string(status), "State:\tD")
		}, time.Minute, time.Millisecond)
	})
}
