//go:build linux && (amd64 || arm64)

package child

import (
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const writesForEver = "while echo; do :; done"

// onInboxWait calls a function just before each ioctl in which the thread's group waits on the inbox.
func onInboxWait(thread *Thread, f func()) {
	thread.Process.group.intercept = func(_ uintptr, argument unsafe.Pointer) {
		if argument == unsafe.Pointer(&inbox.buffer) {
			f()
		}
	}
}

// waitInVain waits on the inbox once for a group whose only thread is stopped. It hangs unless the timeout works.
func waitInVain(t *testing.T, thread *Thread, before func()) {
	waited := false
	onInboxWait(thread, func() { waited = true; before() })
	for tries := 0; !waited && tries < 1000; tries++ {
		_, ok := inbox.receive(thread.Process.group)
		assert.False(t, ok)
	}
	assert.True(t, waited)
}

func TestTheInboxTimesOut(t *testing.T) {
	thread := stoppedInWrite(t, writesForEver)
	t.Run("during the wait", func(t *testing.T) { waitInVain(t, thread, func() {}) })
	t.Run("just before the wait", func(t *testing.T) {
		waitInVain(t, thread, func() {
			for atomic.LoadUint32(&inbox.buffer.flags) == 0 {
				time.Sleep(time.Millisecond)
			}
		})
	})
	t.Run("if this process ignores the signal", func(t *testing.T) {
		waitInVain(t, thread, func() { signal.Ignore(timeoutSignal) })
	})
	t.Run("if an earlier thread with the same id has lost the signal", func(t *testing.T) {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		waitInVain(t, thread, func() {})
		inbox.buffer.flags = 0
		inbox.setAt -= staleAfter
		waitInVain(t, thread, func() {})
	})
	t.Run("if another thread has set the timer and ended", func(t *testing.T) {
		var other sync.WaitGroup
		other.Go(func() {
			runtime.LockOSThread()
			inbox.restartTimer(int32(syscall.Gettid()))
		})
		other.Wait()
		waitInVain(t, thread, func() {})
	})
}

func TestAThreadThatMakesNoMoreCallsIsNoticed(t *testing.T) {
	for script, want := range map[string]error{"kill -KILL $$": ErrDied, "while :; do :; done": ErrSpinning} {
		thread := stoppedInWrite(t, "echo; "+script)
		thread.Process.group.Patience = time.Millisecond
		assert.ErrorIs(t, thread.Return(1), want, script)
	}
}

// The limit on memory depends on this, and only the slow path asks.
func TestAThreadThatMakesCallsAllTheTimeCanBeCalledOff(t *testing.T) {
	thread, asked := stoppedInWrite(t, writesForEver), 0
	thread.Process.group.MayGoOn = func() bool { asked++; return asked < 3 }
	var err error
	for calls := 0; err == nil && calls < 1e6; calls++ {
		err = thread.Return(1)
	}
	assert.Equal(t, ErrCalledOff, err)
}

func TestGroupsInParallelGetAllTheirOwnCalls(t *testing.T) {
	var groups sync.WaitGroup
	var waits atomic.Int64
	for range 3 {
		thread := stoppedInWrite(t, "i=0; while [ $i -lt 5000 ]; do echo; i=$((i+1)); done")
		onInboxWait(thread, func() { waits.Add(1) })
		groups.Go(func() {
			writes := 0
			for thread.Number == syscall.SYS_WRITE && assert.NoError(t, thread.Return(1)) {
				writes++
			}
			assert.Equal(t, 5000, writes)
		})
	}
	groups.Wait()
	assert.Positive(t, waits.Load())
}

func TestWithoutATimerNothingWaitsOnTheInbox(t *testing.T) {
	const pendingSignals = 11 // each timer counts towards this limit
	thread := stoppedInWrite(t, writesForEver)
	var usual syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(pendingSignals, &usual))
	require.NoError(t, syscall.Setrlimit(pendingSignals, &syscall.Rlimit{Max: usual.Max}))
	defer syscall.Setrlimit(pendingSignals, &usual)
	inbox.deleteTimer()
	onInboxWait(thread, func() { t.Error("nothing would end this wait") })
	for range 10 {
		require.NoError(t, thread.Return(1))
	}
}
