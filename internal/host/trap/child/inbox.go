//go:build linux && amd64

package child

import (
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

// Waiting in the ioctl that receives a notification is cheaper than polling first. But that ioctl has no timeout, and
// does not return when a process dies. So a timer ends it: the handler of the timer's signal writes to the ioctl's buffer, the
// kernel restarts the ioctl, and that refuses a buffer which is not zeroed. The same happens if the signal comes just before the
// ioctl, so it cannot be missed. Other calls of this process are restarted as after any signal of the Go runtime.

const (
	// inboxTimeout bounds how much later a death or a spinning thread is noticed.
	inboxTimeout = 10 * time.Millisecond
	// The kernel never raises timeoutSignal. Go unblocks it in every thread, and package os/signal cannot change its handler.
	timeoutSignal = syscall.SIGSTKFLT
)

// timedBuffer is a buffer for notifications, with its timer.
//
// Invariant: if tid is not 0, then either buffer.flags is not 0, or the handler is still to run in that thread.
type timedBuffer struct {
	buffer notification
	inUse  atomic.Bool
	tid    int32 // of the thread that the timer signals; 0 if there is no timer
	timer  int32
}

// inbox is the only timedBuffer, because the handler must know its address.
var inbox timedBuffer

// timeoutHandler returns the addresses of the signal handler, and of the code to which it returns.
func timeoutHandler() (handler, restorer uintptr)

// receive waits for the group's next notification. It fails at least once in each inboxTimeout, whether there is one or not,
// and while another goroutine waits here. The caller must then poll.
func (b *timedBuffer) receive(g *Group) (n notification, ok bool) {
	if !b.inUse.CompareAndSwap(false, true) {
		return n, false
	}
	runtime.LockOSThread()
	if tid := int32(syscall.Gettid()); tid != b.tid || atomic.LoadUint32(&b.buffer.flags) != 0 {
		b.restartTimer(tid)
	} else if ok = g.ioctl(ioctlReceive, unsafe.Pointer(&b.buffer)) == 0; ok {
		n = b.take()
	}
	runtime.UnlockOSThread()
	b.inUse.Store(false)
	return n, ok
}

// take zeroes the buffer except for its flags, which the handler may set at any moment.
func (b *timedBuffer) take() notification {
	n, x := b.buffer, &b.buffer
	x.id, x.tid, x.number, x.arch, x.pc, x.args = 0, 0, 0, 0, 0, [6]uint64{}
	return n
}

// restartTimer makes a new timer each time, because a timer cannot change its thread. It fires once, so an idle process gets no signals.
func (b *timedBuffer) restartTimer(tid int32) {
	const clockMonotonic, signalThread = 1, 4
	b.deleteTimer()
	b.buffer = notification{}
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
	action.handler, action.restorer = timeoutHandler()
	_, _, errno := syscall.RawSyscall6(syscall.SYS_RT_SIGACTION, uintptr(timeoutSignal), uintptr(unsafe.Pointer(&action)), 0, signalSetSize, 0, 0)
	return errno == 0
}
