//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"fmt"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Code is written through /proc/PID/mem, which ignores the protection of pages. From Linux 7.1 on, it does so by default only for
// the thread that traces the process. Attaching does not disturb the process, but PTRACE_DETACH needs it to stop, which a thread
// in a trapped call or in vfork cannot do. The kernel also detaches when the tracer exits, so the tracer is a short-lived
// thread. It is not a process, because Yama may let only an ancestor attach.

// ErrReadOnlyCode says that even a tracer may not write, or that none can attach.
var ErrReadOnlyCode = errors.New("the kernel does not let zoobreak change a program's code through /proc/PID/mem; " +
	"allow ptrace, do not run under strace -f, and if the kernel has proc_mem.force_override=never, boot it with proc_mem.force_override=ptrace")

// edit is code for an address. An empty one does nothing.
type edit struct {
	address uint64
	code    []byte
}

// patch writes code into the process, also where that is not writable, and returns the edit that restores it.
func (p *Process) patch(address uint64, code []byte) (undo edit, err error) {
	undo = edit{address, make([]byte, len(code))}
	return undo, p.transferCode(append(undo.as(syscall.SYS_PREAD64), edit{address, code}.as(syscall.SYS_PWRITE64)...))
}

// write makes the edits in their order, also where the code is not writable.
func (p *Process) write(edits ...edit) error {
	var all []arch.Transfer
	for _, e := range edits {
		all = append(all, e.as(syscall.SYS_PWRITE64)...)
	}
	return p.transferCode(all)
}

func (e edit) as(call uintptr) []arch.Transfer {
	if len(e.code) == 0 {
		return nil
	}
	return []arch.Transfer{{Number: call, Address: e.address, Bytes: e.code}}
}

// transferCode leaves to a tracer only what the kernel refuses without one, because a thread costs as much as ten transfers.
func (p *Process) transferCode(all []arch.Transfer) error {
	p.group.replay.disturb()
	for i, t := range all {
		if err := p.openMemory(); err != nil {
			return err
		}
		n, _, _ := syscall.Syscall6(t.Number, uintptr(p.mem), uintptr(unsafe.Pointer(&t.Bytes[0])), uintptr(len(t.Bytes)), uintptr(t.Address), 0, 0)
		if int(n) != len(t.Bytes) {
			return p.transferAsTracer(p.mem, all[i:])
		}
	}
	return nil
}

// transferAsTracer returns when the tracer has detached.
func (p *Process) transferAsTracer(file int, all []arch.Transfer) error {
	defer affinity.StayHere()() // on another processor the new thread might wait for a whole time slice
	tid, result := arch.TransferAsTracer(p.pid, file, all)
	if tid < 0 {
		return fmt.Errorf("starting a thread to change a program's code: %w", syscall.Errno(-tid))
	}
	awaitOwnThread(tid)
	if result < 0 {
		return fmt.Errorf("writing to /proc/PID/mem of a child process: %w", syscall.Errno(-result))
	}
	return nil
}

// awaitOwnThread waits for the end of a thread of this process that is exiting. No call of the kernel waits for that.
func awaitOwnThread(tid int) {
	for tries, self := 0, syscall.Getpid(); syscall.Tgkill(self, tid, 0) == nil; tries++ {
		letOthersRun(tries)
	}
}

// letOthersRun is for a loop that waits for a thread to finish a short piece of work in the kernel.
func letOthersRun(tries int) {
	if tries < 4 {
		syscall.RawSyscall(syscall.SYS_SCHED_YIELD, 0, 0, 0)
	} else {
		syscall.Nanosleep(&syscall.Timespec{Nsec: 10_000}, nil)
	}
}

func (p *Process) openMemory() (err error) {
	if p.mem < 0 {
		if p.mem, err = syscall.Open(fmt.Sprintf("/proc/%d/mem", p.pid), syscall.O_RDWR|syscall.O_CLOEXEC, 0); err != nil {
			return fmt.Errorf("opening /proc/PID/mem of a child process: %w", err)
		}
	}
	return nil
}
