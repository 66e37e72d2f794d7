//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"
	"unsafe"
)

// Syscall carries out a system call if it concerns the disk, and refuses one that would change a file
// elsewhere. What it does not handle is the kernel's.
func (s *Session) Syscall(c Call) (r int, errno syscall.Errno, handled bool) {
	trap := c.Trap()
	if spec, ok := pathCalls[trap]; ok {
		return s.pathCall(c, spec)
	}
	switch trap {
	case syscall.SYS_SYNC:
		defer s.enter(true)()
		return 0, s.syncAll(), true
	case syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MSYNC:
		return s.memoryCall(c)
	case sysCopyFileRange, syscall.SYS_SPLICE: // on EINVAL, package os copies by reading and writing
		return 0, syscall.EINVAL, s.owns(c.Int(0)) || s.owns(c.Int(2))
	case syscall.SYS_SENDFILE:
		return 0, syscall.EINVAL, s.owns(c.Int(0)) || s.owns(c.Int(1))
	}
	if slices.Contains(olderChanges, trap) {
		return 0, syscall.ENOSYS, true
	}
	if !s.owns(c.Int(0)) {
		return 0, 0, false
	}
	defer s.enter(slices.Contains(descriptorChanges, trap))()
	o := s.descriptor(c.Int(0))
	if o == nil {
		return 0, syscall.EBADF, true
	}
	r, errno = s.descriptorCall(c, o)
	return r, errno, true
}

// enter begins a system call on the disk.
func (s *Session) enter(changes bool) (leave func()) {
	if changes {
		s.env.BeforeChange()
	}
	s.mu.Lock()
	return s.mu.Unlock
}

// descriptorChanges are the calls on a descriptor that change or sync the disk.
var descriptorChanges = []uintptr{
	syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV, syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE,
	syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, sysSyncfs,
}

func (s *Session) descriptorCall(c Call, o *opened) (r int, errno syscall.Errno) {
	switch c.Trap() {
	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_READV, syscall.SYS_PREADV,
		syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV:
		return s.transfer(c, o)
	case syscall.SYS_LSEEK:
		return s.seek(o, c.Int(1), c.Int(2))
	case syscall.SYS_GETDENTS64:
		return o.getdents(bytesAt(c, 1))
	case syscall.SYS_FCNTL:
		return s.fcntl(c, o)
	case syscall.SYS_DUP:
		return s.install(o)
	case syscall.SYS_CLOSE:
		s.close(c.Int(0), o)
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		errno = s.sync(o.node)
	case sysSyncfs:
		errno = s.syncAll()
	case syscall.SYS_FTRUNCATE:
		if !o.writable() {
			return 0, syscall.EINVAL
		}
		errno = s.truncate(o.node, c.Int(1))
	case syscall.SYS_FALLOCATE:
		errno = s.fallocate(o, c.Int(1), c.Int(2), c.Int(3))
	case syscall.SYS_FLOCK:
		errno = s.flock(o, c.Int(1))
	case syscall.SYS_FSTAT:
		o.node.stat((*syscall.Stat_t)(c.Pointer(1)))
	case syscall.SYS_FSTATFS:
		s.statfs((*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_FCHMOD:
		o.node.perm = uint32(c.Int(1)) & 0o7777
	case syscall.SYS_FCHOWN, syscall.SYS_FADVISE64, syscall.SYS_READAHEAD, syscall.SYS_SYNC_FILE_RANGE: // none promises durability
	case syscall.SYS_IOCTL:
		errno = syscall.ENOTTY
	default:
		errno = syscall.EOPNOTSUPP
	}
	return 0, errno
}

// transfer is the eight forms of read and write.
func (s *Session) transfer(c Call, o *opened) (int, syscall.Errno) {
	trap, at := c.Trap(), atOffset
	switch trap {
	case syscall.SYS_PREAD64, syscall.SYS_PWRITE64, syscall.SYS_PREADV, syscall.SYS_PWRITEV:
		if at = c.Int(3); at < 0 {
			return 0, syscall.EINVAL
		}
	}
	switch trap {
	case syscall.SYS_READ, syscall.SYS_PREAD64:
		return s.read(o, bytesAt(c, 1), at)
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64:
		return s.write(o, bytesAt(c, 1), at)
	}
	var all []byte
	vectors := unsafe.Slice((*syscall.Iovec)(c.Pointer(1)), c.Int(2))
	for _, v := range vectors {
		all = append(all, unsafe.Slice(v.Base, v.Len)...)
	}
	if trap == syscall.SYS_WRITEV || trap == syscall.SYS_PWRITEV {
		return s.write(o, all, at)
	}
	n, errno := s.read(o, all, at)
	for _, v := range vectors {
		all = all[copy(unsafe.Slice(v.Base, v.Len), all):]
	}
	return n, errno
}

func (s *Session) fcntl(c Call, o *opened) (int, syscall.Errno) {
	const settable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_DIRECT
	switch command := c.Int(1); command {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return s.install(o)
	case syscall.F_GETFD, syscall.F_SETFD:
		return 0, 0
	case syscall.F_GETFL:
		return o.flags, 0
	case syscall.F_SETFL:
		o.flags = o.flags&^settable | c.Int(2)&settable
		return 0, 0
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW, ofdGetLock, ofdSetLock, ofdSetLockWait:
		return 0, s.recordLock(o, command, (*syscall.Flock_t)(c.Pointer(2)))
	}
	return 0, syscall.EINVAL
}

// memoryCall never blocks in mmap or munmap: package syscall holds a lock around them that all guests share.
func (s *Session) memoryCall(c Call) (r int, errno syscall.Errno, handled bool) {
	defer s.enter(false)()
	switch c.Trap() {
	case syscall.SYS_MUNMAP:
		s.forgetMappings(c.Int(0), c.Int(1))
	case syscall.SYS_MSYNC:
		if s.mapped(c.Int(0)) != nil && c.Int(2)&syscall.MS_SYNC != 0 {
			s.unlocked(s.env.BeforeChange)
			if n := s.mapped(c.Int(0)); n != nil {
				return 0, s.sync(n), true
			}
		}
	default:
		if o := s.descriptor(c.Int(4)); o != nil {
			r, errno = s.mmap(o, c.Int(0), c.Int(1), c.Int(2), c.Int(3), c.Int(5))
			return r, errno, true
		}
	}
	return 0, 0, false
}

// bytesAt returns the buffer whose address is argument i and whose length is the next.
func bytesAt(c Call, i int) []byte {
	if c.Int(i+1) == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(c.Pointer(i)), c.Int(i+1))
}

// stringAt returns a copy of the C string whose address is argument i.
func stringAt(c Call, i int) string {
	p, n := c.Pointer(i), 0
	for p != nil && *(*byte)(unsafe.Add(p, n)) != 0 {
		n++
	}
	return string(unsafe.Slice((*byte)(p), n))
}
