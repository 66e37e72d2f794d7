//go:build amd64 || arm64

package external

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// The numbers of seccomp(2) and seccomp_unotify(2).
const (
	setNoNewPrivileges   = 38
	setFilter            = 1
	newListener          = 1 << 3
	killableOnceReceived = 1 << 5

	allow, notify = 0x7fff0000, 0x7fc00000

	ioctlReceive, ioctlSend = 0xc0502100, 0xc0182101
	flagContinue            = 1
	workingDirectory        = -100 // AT_FDCWD
)

// pathCall says which arguments of a system call name a file. One that it lacks is -1.
type pathCall struct {
	number           uint32
	dir, path, flags int
}

var pathCalls = []pathCall{
	{abi.SysOpen, -1, 0, 1}, {syscall.SYS_OPENAT, 0, 1, 2},
	{abi.SysStat, -1, 0, -1}, {abi.SysFstatat, 0, 1, -1}, {abi.SysStatx, 0, 1, -1},
}

// notification is struct seccomp_notif.
type notification struct {
	id                       uint64
	tid, flags, number, arch uint32
	pc                       uint64
	args                     [6]uint64
}

// watchChildren notes the paths that the processes name which this goroutine starts from now on. It only observes: each call
// goes on to the kernel. The filter stays on the thread, so the goroutine keeps that until both end. A kernel that refuses the
// filter cannot run the programs under test either.
func (r *reads) watchChildren() {
	runtime.LockOSThread()
	filter := compileFilter()
	program := syscall.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	syscall.RawSyscall6(syscall.SYS_PRCTL, setNoNewPrivileges, 1, 0, 0, 0, 0)
	listener, _, errno := syscall.Syscall(abi.SysSeccomp, setFilter, newListener|killableOnceReceived, uintptr(unsafe.Pointer(&program)))
	if errno == 0 {
		go r.listen(listener)
	}
}

func compileFilter() []syscall.SockFilter {
	const (
		load, jumpEqual        = syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS, syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K
		numberField, archField = 0, 4
	)
	n := uint8(len(pathCalls))
	filter := []syscall.SockFilter{{Code: load, K: archField}, {Code: jumpEqual, K: abi.SeccompArch, Jf: n + 1}, {Code: load, K: numberField}}
	for i, c := range pathCalls {
		filter = append(filter, syscall.SockFilter{Code: jumpEqual, K: c.number, Jt: n - uint8(i)})
	}
	return append(filter, syscall.SockFilter{Code: syscall.BPF_RET, K: allow}, syscall.SockFilter{Code: syscall.BPF_RET, K: notify})
}

// listen returns when no process has the filter any more.
func (r *reads) listen(listener uintptr) {
	defer syscall.Close(int(listener))
	for awaitCall(listener) {
		var n notification
		if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, listener, ioctlReceive, uintptr(unsafe.Pointer(&n))); errno != 0 {
			continue // a signal has withdrawn the call
		}
		r.noteCall(n)
		response := struct {
			id, value    uint64
			errno, flags uint32
		}{id: n.id, flags: flagContinue}
		for errno := syscall.EINTR; errno == syscall.EINTR; {
			_, _, errno = syscall.Syscall(syscall.SYS_IOCTL, listener, ioctlSend, uintptr(unsafe.Pointer(&response)))
		}
	}
}

func awaitCall(listener uintptr) bool {
	const readable, hungUp = 0x1, 0x10
	for {
		poll := struct {
			fd               int32
			events, returned int16
		}{fd: int32(listener), events: readable}
		syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&poll)), 1, 0, 0, 0, 0)
		if poll.returned&(readable|hungUp) != 0 {
			return poll.returned&readable != 0
		}
	}
}

func (r *reads) noteCall(n notification) {
	c := pathCalls[slices.IndexFunc(pathCalls, func(c pathCall) bool { return c.number == n.number })]
	proc := fmt.Sprintf("/proc/%d/", n.tid)
	if program, err := os.Readlink(proc + "exe"); err == nil { // the kernel opens that by itself
		r.note(program, false)
	}
	path := readString(proc+"mem", n.args[c.path])
	if path == "" {
		return
	}
	if !filepath.IsAbs(path) {
		link := "cwd"
		if c.dir >= 0 && int32(n.args[c.dir]) != workingDirectory {
			link = fmt.Sprint("fd/", int32(n.args[c.dir]))
		}
		dir, err := os.Readlink(proc + link)
		if err != nil {
			return
		}
		path = dir + "/" + path // Join would undo a link before ".."
	}
	r.note(path, c.flags >= 0 && n.args[c.flags]&(syscall.O_WRONLY|syscall.O_TRUNC|syscall.O_APPEND|syscall.O_EXCL) != 0)
}

// readString returns "" if the process has ended, or the address is wrong.
func readString(memory string, address uint64) string {
	fd, err := syscall.Open(memory, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return ""
	}
	defer syscall.Close(fd)
	var buffer [syscall.PathMax]byte
	n, _ := syscall.Pread(fd, buffer[:], int64(address))
	text, _, _ := bytes.Cut(buffer[:max(n, 0)], []byte{0})
	return string(text)
}
