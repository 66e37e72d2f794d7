//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// tracesExec reports whether each new program is stopped before its first instruction.
func tracesExec() bool { return abi.StartsUnderPtrace || randomized() }

// respondToExec lets the thread make its call of execve, and gives a new program the addresses that it has in every run.
func (t *Thread) respondToExec() error {
	if !tracesExec() {
		t.respond(response{flags: flagContinue})
		return nil
	}
	r, ok := t.attachWith(syscall.PTRACE_O_TRACEEXEC)
	switch {
	case !ok && abi.StartsUnderPtrace:
		return errors.New("on " + runtime.GOARCH + " each program is started under ptrace, which is denied, or another tracer is attached")
	case !ok:
		return fmt.Errorf("%w: ptrace is denied, or another tracer is attached", errRandomized)
	}
	defer r.detach()
	r.request(ptraceInterrupt, 0, nil) // for a call that fails
	t.Process.group.signals++
	t.respond(response{flags: flagContinue})
	if !r.awaitExec() || !r.leaveExec() { // the caller learns of a death, or of the call's error, as without a tracer
		return nil
	}
	if err := r.tracee().PrepareProgram(); err != nil || !randomized() {
		return err
	}
	if err := r.fixLayout(); err != nil {
		return fmt.Errorf("%w: %v", errRandomized, err)
	}
	return nil
}

// awaitExec is awaitStop for a thread in execve, where it takes the id of its process.
func (r *tracer) awaitExec() bool {
	t := r.thread
	for old := t.tid; t.tid != t.Process.pid && !r.isStopped(); {
		if syscall.Tgkill(t.Process.pid, old, 0) != nil {
			t.tid = t.Process.pid
		} else if _, died := poll(-1, t.Process.pidfd, 100*time.Microsecond); died != 0 {
			break
		}
	}
	if !r.awaitStop() {
		return false
	}
	syscall.Wait4(t.tid, nil, syscall.WALL|syscall.WNOHANG, nil) // the kernel takes no request under the new id until the stop is consumed
	return true
}

// leaveExec reports whether the thread is stopped because execve has succeeded, and then lets that call return.
func (r *tracer) leaveExec() bool {
	var info struct {
		_, _, code int32
		_          [29]int32
	}
	r.request(syscall.PTRACE_GETSIGINFO, 0, unsafe.Pointer(&info))
	if info.code>>8 != syscall.PTRACE_EVENT_EXEC {
		return false
	}
	ok := r.request(syscall.PTRACE_SYSCALL, 0, nil) && r.awaitStop()
	r.signal = 0
	return ok
}

// The addresses of the system call instruction that a caller uses, and of room for arguments.
const callCode, callData = stagingArea, stagingArea + pageSize

// caller has a traced thread make system calls, before it has a clock page. After an error it makes no more.
type caller struct {
	*tracer
	regs arch.Registers
	mask SignalSet
	err  error
}

// beginCalls blocks the thread's signals, and maps an instruction that stays where it is while the program moves.
func (r *tracer) beginCalls(regs arch.Registers) (*caller, error) {
	c, all := &caller{tracer: r, regs: regs}, ^SignalSet(0)
	r.request(ptraceGetSignalMask, 8, unsafe.Pointer(&c.mask))
	r.request(ptraceSetSignalMask, 8, unsafe.Pointer(&all))
	pc, sp := regs.Position()
	first, err := r.swapCode(pc, arch.CallInstruction)
	if err != nil {
		return nil, err
	}
	const anonymous = syscall.MAP_PRIVATE | syscall.MAP_ANONYMOUS | syscall.MAP_FIXED
	c.call(syscall.SYS_MMAP, callCode, pageSize, syscall.PROT_READ|syscall.PROT_EXEC, anonymous, ^uint64(0))
	c.call(syscall.SYS_MMAP, callData, pageSize, syscall.PROT_READ|syscall.PROT_WRITE, anonymous, ^uint64(0))
	c.regs.MoveTo(callCode, sp)
	_, restoring := r.swapCode(pc, first)
	_, writing := r.swapCode(callCode, arch.CallInstruction)
	return c, cmp.Or(c.err, restoring, writing)
}

// swapCode is Process.patch for a thread that this tracer has stopped, to which no other can attach.
func (r *tracer) swapCode(address uint64, code []byte) (old []byte, err error) {
	old = make([]byte, len(code))
	if _, err = syscall.PtracePeekText(r.thread.tid, uintptr(address), old); err == nil {
		_, err = syscall.PtracePokeText(r.thread.tid, uintptr(address), code)
	}
	return old, err
}

func (c *caller) call(number int32, args ...uint64) {
	if c.err != nil {
		return
	}
	regs, call := c.regs, Call{Number: number}
	copy(call.Args[:], args)
	regs.SetCall(call)
	toNextStop := func() bool { return c.request(syscall.PTRACE_SYSCALL, 0, nil) }
	ok := c.tracee().SetRegisters(regs) && toNextStop() && c.awaitStop() && toNextStop()
	if t := c.thread; ok && number == syscall.SYS_PRCTL && t.await() == nil { // the filter traps it
		t.respond(response{flags: flagContinue})
	}
	ok = ok && c.awaitStop()
	c.signal = 0
	regs = c.registers()
	switch result := regs.Result(); {
	case !ok:
		c.err = ErrDied
	case result < 0:
		c.err = fmt.Errorf("system call %d: %w", number, syscall.Errno(-result))
	}
}

// end leaves the thread with these registers, and nothing else of the caller.
func (c *caller) end(regs arch.Registers) error {
	c.call(syscall.SYS_MUNMAP, callCode, 2*pageSize)
	c.tracee().SetRegisters(regs)
	c.request(ptraceSetSignalMask, 8, unsafe.Pointer(&c.mask))
	return c.err
}
