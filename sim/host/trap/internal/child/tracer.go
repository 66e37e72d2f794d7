//go:build linux && (amd64 || arm64)

package child

import (
	"runtime"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Requests of ptrace that package syscall lacks.
const (
	ptraceSeize         = 0x4206
	ptraceInterrupt     = 0x4207
	ptraceGetSignalMask = 0x420a
	ptraceSetSignalMask = 0x420b
)

// tracer is attached to a thread with ptrace, for a moment. None outlives the call of this package that made it.
type tracer struct {
	thread *Thread
	// signal is the one that the thread is stopped to take. It takes it when the tracer detaches.
	signal syscall.Signal
}

// attach leaves the thread running or waiting. It fails if another tracer, such as strace, is attached.
func (t *Thread) attach() (*tracer, bool) { return t.attachWith(0) }

// attachWith is attach with options of ptrace.
func (t *Thread) attachWith(options uintptr) (*tracer, bool) {
	runtime.LockOSThread() // the kernel takes requests only from the thread that has attached
	r := &tracer{thread: t}
	if _, _, errno := syscall.RawSyscall6(syscall.SYS_PTRACE, ptraceSeize, uintptr(t.tid), 0, options, 0, 0); errno != 0 {
		runtime.UnlockOSThread()
		return nil, false
	}
	return r, true
}

// detach needs the thread to be stopped, or dead.
func (r *tracer) detach() {
	syscall.RawSyscall6(syscall.SYS_PTRACE, syscall.PTRACE_DETACH, uintptr(r.thread.tid), 0, uintptr(r.signal), 0, 0)
	runtime.UnlockOSThread()
}

func (r *tracer) request(what, address uintptr, data unsafe.Pointer) bool {
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PTRACE, what, uintptr(r.thread.tid), address, uintptr(data), 0, 0)
	return errno == 0
}

// awaitStop reports whether the thread has stopped. Otherwise it has died.
func (r *tracer) awaitStop() bool {
	const byID, trapped = 1, 4
	t := r.thread
	var info struct {
		_, _, code, _, _, _, status int32
		_                           [25]int32
	}
	for errno := syscall.EINTR; errno == syscall.EINTR; { // WNOWAIT, because a dead process must still show how it has died
		_, _, errno = syscall.Syscall6(syscall.SYS_WAITID, byID, uintptr(t.tid), uintptr(unsafe.Pointer(&info)), syscall.WEXITED|syscall.WNOWAIT|syscall.WALL, 0, 0)
	}
	if r.signal = 0; info.code != trapped {
		if t.tid != t.Process.pid { // a traced thread stays a zombie, and keeps its process from ending
			syscall.Wait4(t.tid, nil, syscall.WALL, nil)
		}
		return false
	}
	if isEvent := info.status>>8 != 0; !isEvent {
		r.signal = syscall.Signal(info.status)
	}
	return true
}

// interrupt stops the thread, and reports whether it is then about to run an instruction.
func (r *tracer) interrupt() bool {
	return r.request(ptraceInterrupt, 0, nil) && r.awaitStop() && r.signal == 0
}

// resume lets the thread go on, with its signal, until it stops again.
func (r *tracer) resume() bool {
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PTRACE, syscall.PTRACE_CONT, uintptr(r.thread.tid), 0, uintptr(r.signal), 0, 0)
	return errno == 0
}

// step runs one instruction, and reports whether that has raised no signal of its own.
func (r *tracer) step() bool {
	if !r.request(syscall.PTRACE_SINGLESTEP, 0, nil) || !r.awaitStop() || r.signal != syscall.SIGTRAP {
		return false
	}
	r.signal = 0
	return true
}

// unblockTraps returns the function that undoes it. A step of a thread that blocks SIGTRAP would reset that signal's handler.
func (r *tracer) unblockTraps() (undo func()) {
	var mask SignalSet
	if !r.request(ptraceGetSignalMask, 8, unsafe.Pointer(&mask)) {
		return func() {}
	}
	open := mask &^ (1 << (syscall.SIGTRAP - 1))
	r.request(ptraceSetSignalMask, 8, unsafe.Pointer(&open))
	return func() { r.request(ptraceSetSignalMask, 8, unsafe.Pointer(&mask)) }
}

// tracee returns the thread for package arch. Its id changes in execve.
func (r *tracer) tracee() arch.Tracee {
	return arch.Tracee{ID: r.thread.tid, Memory: r.thread, Step: r.step}
}

func (r *tracer) registers() arch.Registers {
	all, _ := r.tracee().Registers()
	return all
}

func (r *tracer) isStopped() bool {
	_, ok := r.tracee().Registers()
	return ok
}
