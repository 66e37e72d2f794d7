//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// mapping is the addresses in [from, to), which are a shared mapping of a file from an offset on.
type mapping struct {
	from, to int
	file     *memfile.File
	offset   int
}

// clip returns the part of a mapping in [from, to), and whether there is one.
func (m mapping) clip(from, to int) (mapping, bool) {
	from, to = max(from, m.from), min(to, m.to)
	return mapping{from, to, m.file, m.offset + from - m.from}, from < to
}

// wholePages rounds a length up, as the kernel does.
func wholePages(size int) int {
	page := syscall.Getpagesize()
	return (size + page - 1) / page * page
}

// mapped returns the parts of mappings that lie in a range of addresses.
func (s *Session) mapped(address, size int) (all []mapping) {
	for _, m := range s.mappings {
		if part, ok := m.clip(address, address+wholePages(size)); ok {
			all = append(all, part)
		}
	}
	slices.SortFunc(all, func(a, b mapping) int { return a.from - b.from })
	return all
}

// forget notes that a range of addresses no longer shows what it did.
func (s *Session) forget(address, size int) {
	var rest []mapping
	for _, m := range s.mappings {
		if left, ok := m.clip(m.from, address); ok {
			rest = append(rest, left)
		}
		if right, ok := m.clip(address+wholePages(size), m.to); ok {
			rest = append(rest, right)
		}
	}
	s.mappings = rest
}

// memoryCall has the kernel change the address space, and follows the change. It never blocks, because
// package syscall holds a lock around these calls that all guests share.
func (s *Session) memoryCall(c Call) (r int, errno syscall.Errno, handled bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	address, size := c.Int(0), c.Int(1)
	if c.Trap() == syscall.SYS_MMAP && s.owns(c.Int(4)) && c.Int(3)&syscall.MAP_ANONYMOUS == 0 {
		r, errno = s.mmap(address, size, c.Int(2), c.Int(3), c.Int(4), c.Int(5))
		return r, errno, true
	}
	if len(s.mappings) == 0 {
		return 0, 0, false
	}
	if r, errno = rawSyscall(c.Trap(), address, size, c.Int(2), c.Int(3), c.Int(4), c.Int(5)); errno != 0 {
		return 0, errno, true
	}
	switch c.Trap() {
	case syscall.SYS_MMAP:
		s.forget(r, size)
	case syscall.SYS_MUNMAP:
		s.forget(address, size)
	case syscall.SYS_MREMAP:
		s.moved(address, size, r, c.Int(2), c.Int(3))
	case syscall.SYS_MPROTECT:
		for _, m := range s.mapped(address, size) {
			m.file.Protect(c.Int(2))
		}
	}
	return r, 0, true
}

func rawSyscall(trap uintptr, a, b, c, d, e, f int) (int, syscall.Errno) {
	r, _, errno := syscall.RawSyscall6(trap, uintptr(a), uintptr(b), uintptr(c), uintptr(d), uintptr(e), uintptr(f))
	return int(r), errno
}

func (s *Session) mmap(address, size, prot, flags, fd, offset int) (int, syscall.Errno) {
	f := s.descriptor(fd)
	if f == nil {
		return 0, syscall.EBADF
	}
	if errno := f.CopyUp(); errno != 0 {
		return 0, errno
	}
	file, errno := s.memory.Map(f, prot, flags)
	if errno != 0 {
		return 0, errno
	}
	flags &^= syscall.MAP_POPULATE // only a hint, and costly for the gigabytes that bbolt maps
	if address, errno = rawSyscall(syscall.SYS_MMAP, address, size, prot, flags, file.Fd(), offset); errno != 0 {
		return 0, errno
	}
	if s.forget(address, size); flags&syscall.MAP_SHARED != 0 {
		s.mappings = append(s.mappings, mapping{address, address + wholePages(size), file, offset})
	}
	return address, 0
}

// moved follows an mremap that has succeeded.
func (s *Session) moved(old, oldSize, address, size, flags int) {
	const dontUnmap = 4
	source := s.mapped(old, 1)
	if flags&dontUnmap == 0 && oldSize > 0 {
		s.forget(old, oldSize)
	}
	if s.forget(address, size); len(source) > 0 {
		s.mappings = append(s.mappings, mapping{address, address + wholePages(size), source[0].file, source[0].offset})
	}
}

// msync syncs the pages of files that a range of addresses shows. MS_ASYNC does nothing on Linux.
func (s *Session) msync(address, size, flags int) (r int, errno syscall.Errno, handled bool) {
	all := s.mapped(address, size)
	if len(all) == 0 || flags&(syscall.MS_SYNC|syscall.MS_ASYNC) != syscall.MS_SYNC || address%syscall.Getpagesize() != 0 {
		return 0, 0, false
	}
	s.crashPoint(all[0].file.File.Mount())
	for _, m := range all {
		if errno := s.await(m.file.File.BeginSyncRange(m.offset, m.to-m.from, fs.DataOnly)); errno != 0 {
			return 0, errno, true
		}
	}
	return 0, 0, true
}
