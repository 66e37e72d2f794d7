//go:build zoobreak_exact && (amd64 || arm64)

package guest

import (
	"math/rand/v2"
	"net/netip"
	"path"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// Package syscall has no name for these on both architectures.
var (
	sysFstatat     = map[string]uintptr{"amd64": 262, "arm64": 79}[runtime.GOARCH]
	sysMemfdCreate = map[string]uintptr{"amd64": 319, "arm64": 279}[runtime.GOARCH]
)

// procCall handles a call that opens or examines a file of the simulated /proc, /sys or /etc.
func (p *Process) procCall(call exact.Syscall) (r int, errno syscall.Errno, handled bool) {
	if call.Trap() != syscall.SYS_OPENAT && call.Trap() != sysFstatat {
		return 0, 0, false
	}
	name := procName(path.Clean(cString(call, 1)))
	if !procfs.Covers(name) || isRealProcFile(name) {
		return 0, 0, false
	}
	content, errno := p.procView(name).Read(name)
	switch {
	case call.Trap() == sysFstatat && errno == syscall.EISDIR:
		*(*syscall.Stat_t)(call.Pointer(2)) = syscall.Stat_t{Mode: syscall.S_IFDIR | 0o555, Nlink: 2}
		errno = 0
	case errno == syscall.EISDIR, errno == 0 && call.Trap() == syscall.SYS_OPENAT && call.Int(2)&syscall.O_ACCMODE != syscall.O_RDONLY:
		errno = syscall.EACCES
	case errno != 0:
	case call.Trap() == sysFstatat:
		*(*syscall.Stat_t)(call.Pointer(2)) = syscall.Stat_t{Mode: syscall.S_IFREG | 0o444, Nlink: 1}
	default:
		r, errno = openContent(content)
	}
	return r, errno, true
}

// procName rewrites the directories of the other process ids that a guest can have learned: the one that package
// initialization sees, and the real one.
func procName(name string) string {
	if rest, ok := strings.CutPrefix(name, "/proc/"); ok {
		if pid, _, _ := strings.Cut(rest, "/"); pid == strconv.Itoa(maxRealPID) || pid == strconv.Itoa(syscall.Getpid()) {
			return "/proc/self" + rest[len(pid):]
		}
	}
	return name
}

// isRealProcFile reports whether a file describes the executable or a descriptor, which are the real process's.
func isRealProcFile(name string) bool {
	return name == "/proc/self/exe" || name == "/proc/self/maps" || strings.HasPrefix(name, "/proc/self/fd/")
}

// procView describes the guest's machine, which booted when the run began.
func (p *Process) procView(name string) procfs.View {
	addr, _ := netip.ParseAddr(p.Host())
	v := procfs.View{
		Host:    procfs.Host{Name: p.Host(), Addr: addr, Boot: time.Unix(0, p.b.start), Uptime: p.Elapsed(), Key: rng.New(0).Of(p.spec.Name)},
		Process: procfs.Process{PID: maxRealPID + p.number, Parent: 1},
	}
	v.Host.Boots = p.machine.Disk.Reboots()
	if path.Base(name) == "uuid" {
		v.Random = rng.New(rand.Uint64()) // from the guest's own stream
	}
	return v
}

// openContent returns a real descriptor of a file in memory, so that the kernel serves every later call on it.
func openContent(content []byte) (fd int, errno syscall.Errno) {
	const closeOnExec = 1
	name := [1]byte{}
	r, _, errno := syscall.RawSyscall(sysMemfdCreate, uintptr(unsafe.Pointer(&name)), closeOnExec, 0)
	if errno != 0 {
		return 0, errno
	}
	if _, _, errno = syscall.RawSyscall6(syscall.SYS_PWRITE64, r, uintptr(unsafe.Pointer(unsafe.SliceData(content))), uintptr(len(content)), 0, 0, 0); errno != 0 {
		syscall.RawSyscall(syscall.SYS_CLOSE, r, 0, 0)
	}
	return int(r), errno
}

// noteRealFile records that a call which goes to the real kernel opens a file, in case two runs differ.
func (p *Process) noteRealFile(call exact.Syscall) {
	if p.b.limits.realInputs && call.Trap() == syscall.SYS_OPENAT && call.Int(2)&syscall.O_ACCMODE != syscall.O_WRONLY {
		p.recordLimit(history.RealInput, "opened the real file "+strconv.Quote(cString(call, 1)), "give the program data that is the same in every run")
	}
}

// cString returns the text that argument i points to.
func cString(call exact.Syscall, i int) string {
	if call.Int(i) == 0 {
		return ""
	}
	n := 0
	for *(*byte)(unsafe.Add(call.Pointer(i), n)) != 0 {
		n++
	}
	return string(unsafe.Slice((*byte)(call.Pointer(i)), n))
}
