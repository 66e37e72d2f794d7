//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// Process is a real process of a group.
type Process struct {
	group *Group
	pid   int
	pidfd int
	mem   int // its /proc/PID/mem, through which code can be written; -1: not open
}

// Group returns the group that the process belongs to.
func (p *Process) Group() *Group { return p.group }

func (g *Group) adopt(pid int) (*Process, error) {
	const sysPidfdOpen = 434
	pidfd, _, errno := syscall.RawSyscall(sysPidfdOpen, uintptr(pid), 0, 0)
	if errno != 0 {
		return nil, fmt.Errorf("pidfd_open: %w", errno)
	}
	p := &Process{group: g, pid: pid, pidfd: int(pidfd), mem: -1}
	g.processes = append(g.processes, p)
	return p, nil
}

func (p *Process) release() {
	(&closer{p.pidfd, p.mem}).close()
	p.pidfd, p.mem = -1, -1
}

func (p *Process) cpuTime() time.Duration {
	const schedulerClock = 2
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, uintptr(^p.pid<<3|schedulerClock), uintptr(unsafe.Pointer(&now)), 0)
	return time.Duration(now.Nano())
}

func (p *Process) hasDied() bool {
	events, _ := poll(p.pidfd, -1, pollInterval)
	return events != 0
}

// Kill ends the process. It returns when the kernel has signaled the parent.
func (p *Process) Kill() {
	const sysPidfdSendSignal = 424
	syscall.RawSyscall6(sysPidfdSendSignal, uintptr(p.pidfd), uintptr(syscall.SIGKILL), 0, 0, 0, 0)
	p.bury()
}

// ExitGroup lets the thread make its call of exit_group, and returns as Kill does.
func (t *Thread) ExitGroup() {
	t.respond(response{flags: flagContinue})
	t.Process.bury()
}

func (p *Process) bury() {
	for events := int16(0); events == 0 && p.pidfd >= 0; {
		events, _ = poll(p.pidfd, -1, pollInterval)
	}
	// The kernel wakes the pidfd just before it signals the parent, both under the lock of the task list, which this call takes.
	syscall.Wait4(os.Getpid(), nil, syscall.WNOHANG, nil)
	p.group.signals++
	if p.group.policy.Siblings && p.pid != p.group.leader { // the leader's id must stay in use, as that of the process group
		const byPidfd = 3
		syscall.RawSyscall6(syscall.SYS_WAITID, byPidfd, uintptr(p.pidfd), 0, syscall.WEXITED|syscall.WNOHANG, 0, 0)
	}
	p.release()
	p.group.processes = slices.DeleteFunc(p.group.processes, func(o *Process) bool { return o == p })
}

// Exit lets the thread make its call of exit. Unless cleared is 0, it waits until the kernel has cleared the word at that
// address, which other is a thread to read it by. The main thread stays stopped instead: the process is known by its id.
func (t *Thread) Exit(cleared uint64, other *Thread) {
	if t.tid == t.Process.pid {
		return
	}
	t.respond(response{flags: flagContinue})
	for tries := 0; cleared != 0; tries++ {
		if word, ok := Load[int32](other, cleared); !ok || word == 0 {
			return
		}
		if syscall.Tgkill(t.Process.pid, t.tid, 0) != nil {
			return
		}
		letOthersRun(tries)
	}
}

// FatalSignal returns the signal of which the process has died by itself.
func (p *Process) FatalSignal() syscall.Signal {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p.pid))
	if fields := strings.Fields(string(stat)); len(fields) > 0 {
		if status, _ := strconv.Atoi(fields[len(fields)-1]); syscall.WaitStatus(status).Signaled() {
			return syscall.WaitStatus(status).Signal()
		}
	}
	return syscall.SIGSEGV // it has been reaped already
}

// RobustList returns the address of the thread's list of robust futexes, or 0.
func (t *Thread) RobustList() (head uint64) {
	var size uint64
	syscall.RawSyscall(syscall.SYS_GET_ROBUST_LIST, uintptr(t.tid), uintptr(unsafe.Pointer(&head)), uintptr(unsafe.Pointer(&size)))
	return head
}
