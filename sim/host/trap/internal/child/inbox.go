//go:build linux && (amd64 || arm64)

package child

import (
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Waiting in the ioctl that receives a notification is cheaper than polling first. But that ioctl has no timeout, and
// need not return when a process dies. So a timer ends it: the handler of the timer's signal writes to the ioctl's buffer, the
// interrupted ioctl is made again, and it refuses a buffer which is not zeroed. The same happens if the signal comes just before the
// ioctl, so it cannot be missed. To other calls of this process the signal is like Go's preemption signal.

const (
	// inboxTimeout bounds how much later a death or a spinning thread is noticed, and how long the garbage collector waits.
	inboxTimeout = 10 * time.Millisecond
	// staleAfter is about 100 ms, in cycles. The signal is lost if its thread ends, and a much later thread may get the same id.
	staleAfter = 1 << 28
	// The kernel never raises timeoutSignal. Go unblocks it in every thread, and package os/signal cannot change its handler.
	timeoutSignal = syscall.SIGSTKFLT
)

// timedBuffer is a buffer for notifications, with its timer.
//
// Invariant: if tid is not 0, then buffer.flags is not 0, or the handler is still to run in that thread, or the thread has ended.
type timedBuffer struct {
	buffer notification
	inUse  uint32 // not an atomic.Bool, whose methods are scheduling points in tier B
	tid    int32  // of the thread that the timer signals; 0 if there is no timer
	timer  int32
	setAt  uint64 // in cycles

	threads threadIDs
}

// inbox is the only timedBuffer, because the handler must know its address.
var inbox timedBuffer

func init() { arch.SignalFlag = &inbox.buffer.flags }

// receive waits for the group's next notification. If it fails, the caller must poll. It fails whenever it has no running timer for
// this thread, and so about once in each inboxTimeout even if notifications keep coming. Group.MayGoOn is asked only then.
func (b *timedBuffer) receive(g *Group) (n notification, ok bool) {
	if !atomic.CompareAndSwapUint32(&b.inUse, 0, 1) {
		return n, false
	}
	runtime.LockOSThread()
	if b.threads.current() != b.tid || atomic.LoadUint32(&b.buffer.flags) != 0 || arch.Cycles()-b.setAt > staleAfter {
		b.restartTimer(b.threads.ask())
	} else if ok = g.ioctl(ioctlReceive, unsafe.Pointer(&b.buffer)) == 0; ok {
		n = b.take()
	}
	runtime.UnlockOSThread()
	atomic.StoreUint32(&b.inUse, 0)
	return n, ok
}

// take zeroes the buffer except for its flags, which the handler may set at any moment.
func (b *timedBuffer) take() notification {
	n, x := b.buffer, &b.buffer
	x.id, x.tid, x.number, x.arch, x.pc, x.args = 0, 0, 0, 0, 0, [6]uint64{}
	return n
}

// restartTimer makes a new timer each time, because a timer cannot change its thread. It fires once, so an idle process stays idle.
func (b *timedBuffer) restartTimer(tid int32) {
	const clockMonotonic, signalThread = 1, 4
	b.deleteTimer()
	b.buffer, b.setAt = notification{}, arch.Cycles()
	event := struct { // struct sigevent
		_                   uint64
		signal, notify, tid int32
		_                   [11]int32
	}{signal: int32(timeoutSignal), notify: signalThread, tid: tid}
	if _, _, errno := syscall.RawSyscall(syscall.SYS_TIMER_CREATE, clockMonotonic, uintptr(unsafe.Pointer(&event)), uintptr(unsafe.Pointer(&b.timer))); errno != 0 {
		return
	}
	if b.tid = tid; !installTimeoutHandler() || !b.setTimer() {
		b.deleteTimer()
	}
}

func (b *timedBuffer) setTimer() bool {
	once := struct{ _, after syscall.Timespec }{after: syscall.NsecToTimespec(int64(inboxTimeout))}
	_, _, errno := syscall.RawSyscall6(syscall.SYS_TIMER_SETTIME, uintptr(b.timer), 0, uintptr(unsafe.Pointer(&once)), 0, 0, 0)
	return errno == 0
}

func (b *timedBuffer) deleteTimer() {
	if b.tid != 0 {
		syscall.RawSyscall(syscall.SYS_TIMER_DELETE, uintptr(b.timer), 0, 0)
		b.tid = 0
	}
}

// installTimeoutHandler blocks all signals during the handler, so that the Go runtime never finds a thread there.
func installTimeoutHandler() bool {
	const hasRestorer, onSignalStack, restartsCalls = 0x04000000, 0x08000000, 0x10000000
	action := struct { // the kernel's struct sigaction
		handler, flags, restorer uintptr
		mask                     SignalSet
	}{flags: hasRestorer | onSignalStack | restartsCalls, mask: ^SignalSet(0)}
	action.handler, action.restorer = arch.SignalHandler()
	_, _, errno := syscall.RawSyscall6(syscall.SYS_RT_SIGACTION, uintptr(timeoutSignal), uintptr(unsafe.Pointer(&action)), 0, signalSetSize, 0, 0)
	return errno == 0
}
