//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"
	"unsafe"
)

// mapping is a range of the address space that shows a file.
type mapping struct {
	address, size int
	node          *node
}

func (s *Session) mmap(o *opened, address, size, prot, flags, offset int) (int, syscall.Errno) {
	n, shared := o.node, flags&syscall.MAP_SHARED != 0
	switch {
	case n.kind != regular:
		return 0, syscall.ENODEV
	case !o.readable() || shared && prot&syscall.PROT_WRITE != 0 && !o.writable():
		return 0, syscall.EACCES
	}
	m, ok := n.mirror.(*memoryFile)
	if !ok {
		var errno syscall.Errno
		if m, errno = newMemoryFile(n); errno != 0 {
			return 0, errno
		}
		n.mirror, s.mirrors = m, append(s.mirrors, m)
	}
	m.writable = m.writable || shared && prot&syscall.PROT_WRITE != 0
	flags &^= syscall.MAP_POPULATE // only a hint, and costly for the gigabytes that bbolt maps
	r, _, errno := syscall.RawSyscall6(syscall.SYS_MMAP, uintptr(address), uintptr(size), uintptr(prot), uintptr(flags), m.fd, uintptr(offset))
	if errno == 0 {
		s.mappings = append(s.mappings, mapping{int(r), size, n})
	}
	return int(r), errno
}

// mapped returns the file that an address shows, or nil.
func (s *Session) mapped(address int) *node {
	for _, m := range s.mappings {
		if m.address <= address && address < m.address+m.size {
			return m.node
		}
	}
	return nil
}

// forgetMappings notes a munmap, which the kernel then carries out.
func (s *Session) forgetMappings(address, size int) {
	s.mappings = slices.DeleteFunc(s.mappings, func(m mapping) bool {
		return address <= m.address && m.address+m.size <= address+size
	})
}

// memoryFile is a mirror in an anonymous memory file, which the kernel frees when this process ends.
// It makes raw system calls, because those are not intercepted.
type memoryFile struct {
	fd       uintptr
	node     *node // for which it was made
	writable bool  // it has had a shared, writable mapping
}

func newMemoryFile(n *node) (*memoryFile, syscall.Errno) {
	const closeOnExec = 1
	name := []byte("zoobreak\x00")
	fd, _, errno := syscall.RawSyscall(sysMemfdCreate, uintptr(unsafe.Pointer(&name[0])), closeOnExec, 0)
	if errno != 0 {
		return nil, errno
	}
	m := &memoryFile{fd: fd, node: n}
	for _, i := range n.pagesFrom(0) {
		m.write(n.pages[i][:], i*pageSize)
	}
	m.resize(n.size)
	return m, 0
}

// must ends the run on an error of the real machine, which the guest must not take for its disk's.
func must(r, _ uintptr, errno syscall.Errno) int {
	if errno != 0 {
		panic("guestfs: the memory file of a mapping: " + errno.Error())
	}
	return int(r)
}

func (m *memoryFile) write(b []byte, at int) {
	for len(b) > 0 {
		n := must(syscall.RawSyscall6(syscall.SYS_PWRITE64, m.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), uintptr(at), 0, 0))
		b, at = b[n:], at+n
	}
}

func (m *memoryFile) resize(size int) {
	must(syscall.RawSyscall(syscall.SYS_FTRUNCATE, m.fd, uintptr(size), 0))
}

func (m *memoryFile) stores(from, to int, visit func(b []byte, at int)) {
	if !m.writable || from >= to {
		return
	}
	b := make([]byte, min(to-from, 16*pageSize))
	for from < to {
		data, _, errno := syscall.RawSyscall(syscall.SYS_LSEEK, m.fd, uintptr(from), seekData)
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

// close frees the memory, also if the guest has left a mapping behind.
func (m *memoryFile) close() {
	m.resize(0)
	must(syscall.RawSyscall(syscall.SYS_CLOSE, m.fd, 0, 0))
}
