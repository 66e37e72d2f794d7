//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// hasReturned is the Call.Number of a thread that is stopped where its call of clone, vfork or execve returns.
const hasReturned = -1

// detour arranges that whoever returns from the thread's call stops again at once. No other thread may run until it is undone.
func (t *Thread) detour() (edit, error) {
	undo, err := t.Process.patch(t.pc, arch.Report(t.stop()))
	if errors.Is(err, syscall.EIO) { // the address is mapped, so the kernel has refused
		err = ErrReadOnlyCode
	}
	return undo, err
}

// reported returns the result of a detoured call, and whether the thread is stopped to report one.
func (t *Thread) reported(call arch.Stop) (result int32, ok bool) {
	if result, ok = t.Process.group.Clock.Reported(call, t.stop()); ok {
		t.Number = hasReturned
	}
	return result, ok
}

// Clone lets the thread make its call of clone, fork or vfork, with the flags that the call has or implies. It returns the new
// thread, or why there is none. Both threads are then stopped where the call returns, and Return gives each its result.
// After CLONE_VFORK the caller waits in the kernel instead: see Vfork.
func (t *Thread) Clone(flags uint64) (born *Thread, failed syscall.Errno, err error) {
	var clears uint64
	if flags&syscall.CLONE_CHILD_CLEARTID != 0 {
		clears = t.Args[abi.CloneChildID]
	}
	undo, err := t.detourClone(flags)
	if err != nil {
		return nil, 0, err
	}
	call := t.stop()
	t.respond(response{flags: flagContinue})
	born = &Thread{Process: t.Process}
	for awaitsCaller := flags&syscall.CLONE_VFORK == 0; awaitsCaller || born.tid == 0; {
		n, err := t.Process.receive(func(int) bool { return true }, nil)
		if err != nil {
			return nil, 0, err
		}
		if int(n.tid) != t.tid {
			born.stopAt(n)
			continue
		}
		t.stopAt(n)
		if result, _ := t.reported(call); result < 0 {
			return nil, syscall.Errno(-result), t.Process.write(undo)
		}
		awaitsCaller = false
	}
	born.clears, born.Number = clears, hasReturned
	if flags&syscall.CLONE_THREAD == 0 {
		if born.Process, err = t.Process.group.adopt(born.tid); err != nil {
			return nil, 0, err
		}
	}
	if flags&syscall.CLONE_VM == 0 {
		err = born.Process.write(undo)
	}
	t.inVfork = flags&syscall.CLONE_VFORK != 0
	return born, 0, errors.Join(err, t.Process.write(undo))
}

// detourClone is detour for a call of clone. For a sibling it first moves the thread to a call that has one more flag.
func (t *Thread) detourClone(flags uint64) (edit, error) {
	if g := t.Process.group; g.policy.Siblings && flags&syscall.CLONE_THREAD == 0 {
		l := g.Clock.CloneSibling(t.stop(), flags|syscall.CLONE_PARENT)
		t.fork = g.Clock.Fork()
		if err := t.lead(l); err != nil {
			return edit{}, err
		}
	}
	return t.detour()
}

// lead has the thread leave its call for other code, and stop in the first trapped call of that.
func (t *Thread) lead(l arch.Lead) error { return t.leadFrom(t.pc, l) }

// leadFrom is lead with the code at another address.
func (t *Thread) leadFrom(address uint64, l arch.Lead) error {
	undo, err := t.Process.patch(address, l.Code)
	if err != nil {
		return err
	}
	return errors.Join(t.proceed(l.Answer), t.Process.write(undo))
}

// proceed is Return into the code of a lead. A parked thread stays parked.
func (t *Thread) proceed(answer int64) error {
	if !t.Parked() {
		return t.Return(answer)
	}
	t.respond(response{value: answer})
	return t.await()
}

// Vfork is for a thread that waits in vfork. It calls step, in which the child may execute a program or end, and which
// reports whether it did. If so, the thread is afterwards stopped where its call returns.
func (t *Thread) Vfork(step func() (released bool)) error {
	if g := t.Process.group; g.policy.Siblings {
		g.Clock.SetFork(t.fork)
	}
	undo, err := t.detour()
	if err != nil {
		return err
	}
	if step() {
		t.inVfork, err = false, t.await()
		t.Number = hasReturned
	}
	return errors.Join(err, t.Process.write(undo))
}

// Exec lets the thread make its call of execve. If that fails, the thread is stopped where the call returns. Otherwise it is
// the only thread of its process, and is stopped in the first trapped call of the new program, which gets the random bytes.
// Sharer is the process with which it shared its memory, or nil.
func (t *Thread) Exec(random [16]byte, sharer *Process) (failed syscall.Errno, err error) {
	p, call := t.Process, t.stop()
	undo, err := t.detour()
	if err != nil {
		return 0, err
	}
	if err := t.respondToExec(); err != nil {
		return 0, err
	}
	n, err := p.receive(func(tid int) bool { return tid == t.tid || tid == p.pid }, nil)
	if err != nil {
		return 0, err
	}
	t.stopAt(n)
	if result, ok := t.reported(call); ok {
		return syscall.Errno(-result), p.write(undo)
	}
	syscall.Close(p.mem) // it shows the old address space
	p.mem = -1
	// The call was a substitute, whose code all processes share. An architecture that needs its instruction cache cleaned has
	// nothing to undo there: see arch.Report.
	if at := undo.address - clockCode; at < pageSize {
		copy(p.group.page[at:], undo.code)
	}
	if sharer != nil {
		err = sharer.write(undo)
	}
	return 0, errors.Join(err, t.prepare(random))
}

// Substitute has the thread make another call in place of the one that it is stopped in, and take its result. The thread is
// then stopped in that call if it is trapped, and otherwise in a later one.
func (t *Thread) Substitute(c Call) error {
	l, answer := t.Process.group.Clock.Substitute(t.stop(), c)
	if err := t.lead(l); err != nil {
		return err
	}
	return t.Return(answer)
}

// CheckAccess says why this process may not read the thread's memory, change its code or fix its addresses, or returns nil.
// The thread is a launcher's. Its group can only be closed afterwards.
func (t *Thread) CheckAccess() error {
	if !t.Read(t.pc, make([]byte, 1)) {
		return errors.New("process_vm_readv is denied, by a container's seccomp profile or by kernel.yama.ptrace_scope")
	}
	undo, err := t.detour()
	if err != nil {
		return err
	}
	if err := t.Process.write(undo); err != nil || !tracesExec() {
		return err
	}
	return t.respondToExec()
}
