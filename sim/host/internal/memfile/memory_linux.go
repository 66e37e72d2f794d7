//go:build amd64 || arm64

package memfile

import (
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Memory is an anonymous file that can be mapped.
type Memory interface {
	fs.Mirror
	// Fd returns the real descriptor, and Inode the number that /proc/PID/maps shows.
	Fd() int
	Inode() uint64
	// Close frees the memory, also of mappings that are left.
	Close()
}

// realFile makes raw system calls, because those of guests are intercepted.
type realFile struct {
	fd    uintptr
	inode uint64
}

// New returns an empty memory file.
func New() (Memory, syscall.Errno) {
	const closeOnExec = 1
	name := []byte("zoobreak\x00")
	fd, _, errno := syscall.RawSyscall(abi.SysMemfdCreate, uintptr(unsafe.Pointer(&name[0])), closeOnExec, 0)
	if errno != 0 {
		return nil, errno
	}
	var st syscall.Stat_t
	must(syscall.RawSyscall(syscall.SYS_FSTAT, fd, uintptr(unsafe.Pointer(&st)), 0))
	return &realFile{fd: fd, inode: st.Ino}, 0
}

// must ends the run on an error of the real machine, which the guest must not take for its disk's.
func must(r, _ uintptr, errno syscall.Errno) int {
	if errno != 0 {
		panic("memfile: the memory file of a mapping: " + errno.Error())
	}
	return int(r)
}

func (m *realFile) Fd() int { return int(m.fd) }

func (m *realFile) Inode() uint64 { return m.inode }

func (m *realFile) Close() {
	m.Resize(0)
	must(syscall.RawSyscall(syscall.SYS_CLOSE, m.fd, 0, 0))
}

func (m *realFile) Write(b []byte, at int) {
	for len(b) > 0 {
		n := must(syscall.RawSyscall6(syscall.SYS_PWRITE64, m.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), uintptr(at), 0, 0))
		b, at = b[n:], at+n
	}
}

func (m *realFile) Resize(size int) {
	must(syscall.RawSyscall(syscall.SYS_FTRUNCATE, m.fd, uintptr(size), 0))
}

func (m *realFile) Stores(from, to int, visit func(b []byte, at int)) {
	if from >= to {
		return
	}
	b := make([]byte, min(to-from, 64<<10))
	for from < to {
		data, _, errno := syscall.RawSyscall(syscall.SYS_LSEEK, m.fd, uintptr(from), fs.SeekData)
		if errno == syscall.ENXIO {
			return // only a hole is left
		}
		if from = must(data, 0, errno); from >= to {
			return
		}
		n := must(syscall.RawSyscall6(syscall.SYS_PREAD64, m.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(min(len(b), to-from)), uintptr(from), 0, 0))
		visit(b[:n], from)
		from += n
	}
}
