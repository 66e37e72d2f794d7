//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Syscall carries out a system call if it concerns a simulated file, and refuses one that would change a file
// elsewhere. What it does not handle is the kernel's.
func (s *Session) Syscall(c Call) (r int, errno syscall.Errno, handled bool) {
	trap := c.Trap()
	switch trap {
	case sysCopyFileRange, syscall.SYS_SPLICE: // on EINVAL, package os copies by reading and writing
		return 0, syscall.EINVAL, s.owns(c.Int(0)) || s.owns(c.Int(2))
	case syscall.SYS_SENDFILE:
		return 0, syscall.EINVAL, s.owns(c.Int(0)) || s.owns(c.Int(1))
	case syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MPROTECT:
		return s.memoryCall(c)
	}
	if slices.Contains(olderChanges, trap) {
		return 0, syscall.ENOSYS, true
	}
	spec, hasPath := layer.PathCalls[trap]
	if !hasPath && !s.owns(c.Int(0)) && trap != syscall.SYS_SYNC && trap != syscall.SYS_MSYNC && trap != syscall.SYS_GETCWD {
		return 0, 0, false
	}
	s.mu.Lock()
	defer s.leave()
	switch {
	case hasPath:
		return s.pathCall(c, spec)
	case trap == syscall.SYS_MSYNC:
		return s.msync(c.Int(0), c.Int(1), c.Int(2))
	case trap == syscall.SYS_SYNC:
		s.crashPoint(s.disk)
		s.await(s.disk.BeginSyncAll(), 0) // sync(2) reports no error
	case trap == syscall.SYS_GETCWD && s.workDir == nil:
		return 0, 0, false
	case trap == syscall.SYS_GETCWD:
		r, errno = s.getcwd(bytesAt(c, 0))
	default:
		r, errno = s.descriptorCall(c)
	}
	return r, errno, true
}

// leave ends a system call, and delivers a bus error that it or an earlier one has noticed.
func (s *Session) leave() {
	busError := s.disk.BusError()
	if s.mu.Unlock(); busError {
		s.env.BusError()
	}
}

// descriptorChanges are the calls on a descriptor that change or sync the disk.
var descriptorChanges = []uintptr{
	syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV, syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE,
	syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, sysSyncfs,
}

func (s *Session) descriptorCall(c Call) (r int, errno syscall.Errno) {
	f := s.descriptor(c.Int(0))
	if f == nil {
		return 0, syscall.EBADF
	}
	if slices.Contains(descriptorChanges, c.Trap()) {
		s.crashPoint(f.Mount())
	}
	switch c.Trap() {
	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_READV, syscall.SYS_PREADV:
		return read(c, f)
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV:
		if r, errno = write(c, f); errno == 0 {
			errno = s.await(f.BeginWriteSync(0))
		}
	case syscall.SYS_LSEEK:
		return f.Seek(c.Int(1), c.Int(2))
	case syscall.SYS_GETDENTS64:
		return f.Getdents(bytesAt(c, 1))
	case syscall.SYS_FCNTL:
		return s.fcntl(c, f)
	case syscall.SYS_DUP:
		return s.install(f.Dup())
	case syscall.SYS_CLOSE:
		s.open[c.Int(0)-s.base] = nil
		f.Close(self)
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		if f.Mount() == s.temp && s.run == nil {
			s.env.SyncedTemp()
		}
		if c.Trap() == syscall.SYS_FDATASYNC {
			errno = s.await(f.BeginDataSync())
		} else {
			errno = s.await(f.BeginSync())
		}
	case sysSyncfs:
		errno = s.await(f.Mount().BeginSyncAll(), 0)
	case syscall.SYS_FTRUNCATE:
		errno = f.Truncate(c.Int(1))
	case syscall.SYS_FALLOCATE:
		errno = f.Allocate(c.Int(1), c.Int(2), c.Int(3))
	case syscall.SYS_FLOCK:
		errno = s.retry(c.Int(1)&syscall.LOCK_NB == 0, func() syscall.Errno { return f.Flock(c.Int(1)) })
	case syscall.SYS_FSTAT:
		putStat((*syscall.Stat_t)(c.Pointer(1)), f.Stat())
	case syscall.SYS_FSTATFS:
		putStatfs((*syscall.Statfs_t)(c.Pointer(1)), f.Mount().Statfs())
	case syscall.SYS_FCHMOD:
		errno = f.Chmod(uint32(c.Int(1)))
	case syscall.SYS_FCHDIR:
		errno = s.chdir(location{mount: f.Mount(), dir: f, path: "."})
	case syscall.SYS_FCHOWN, syscall.SYS_FADVISE64, syscall.SYS_READAHEAD, syscall.SYS_SYNC_FILE_RANGE: // none promises durability
	case syscall.SYS_IOCTL:
		errno = syscall.ENOTTY
	default:
		errno = syscall.EOPNOTSUPP
	}
	return r, errno
}

// read is the four forms of read.
func read(c Call, f *fs.File) (n int, errno syscall.Errno) {
	switch c.Trap() {
	case syscall.SYS_READ:
		return f.Read(bytesAt(c, 1))
	case syscall.SYS_PREAD64:
		return f.ReadAt(bytesAt(c, 1), c.Int(3))
	}
	all := gather(c)
	if c.Trap() == syscall.SYS_READV {
		n, errno = f.Read(all)
	} else {
		n, errno = f.ReadAt(all, c.Int(3))
	}
	for _, v := range vectors(c) {
		all = all[copy(unsafe.Slice(v.Base, v.Len), all):]
	}
	return n, errno
}

// write is the four forms of write.
func write(c Call, f *fs.File) (int, syscall.Errno) {
	switch c.Trap() {
	case syscall.SYS_WRITE:
		return f.Write(bytesAt(c, 1))
	case syscall.SYS_PWRITE64:
		return f.WriteAt(bytesAt(c, 1), c.Int(3))
	case syscall.SYS_WRITEV:
		return f.Write(gather(c))
	}
	return f.WriteAt(gather(c), c.Int(3))
}

func vectors(c Call) []syscall.Iovec { return unsafe.Slice((*syscall.Iovec)(c.Pointer(1)), c.Int(2)) }

func gather(c Call) (all []byte) {
	for _, v := range vectors(c) {
		all = append(all, unsafe.Slice(v.Base, v.Len)...)
	}
	return all
}

// The commands of fcntl for the locks of an open file description.
const (
	ofdGetLock     = 36
	ofdSetLock     = 37
	ofdSetLockWait = 38
)

func (s *Session) fcntl(c Call, f *fs.File) (int, syscall.Errno) {
	switch command := c.Int(1); command {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return s.install(f.Dup())
	case syscall.F_GETFD, syscall.F_SETFD:
		return 0, 0
	case syscall.F_GETFL:
		return abi.NativeFlags(f.Flags()), 0
	case syscall.F_SETFL:
		f.SetFlags(abi.PortableFlags(c.Int(2)))
		return 0, 0
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW, ofdGetLock, ofdSetLock, ofdSetLockWait:
		return 0, s.recordLock(f, command, (*syscall.Flock_t)(c.Pointer(2)))
	}
	return 0, syscall.EINVAL
}

func (s *Session) recordLock(f *fs.File, command int, arg *syscall.Flock_t) syscall.Errno {
	owner, l := self, fs.Lock{Type: fs.LockType(arg.Type), Whence: int(arg.Whence), Start: int(arg.Start), Len: int(arg.Len)}
	if command >= ofdGetLock {
		owner = fs.OpenFile
	}
	if command != syscall.F_GETLK && command != ofdGetLock {
		return s.retry(command == syscall.F_SETLKW || command == ofdSetLockWait, func() syscall.Errno { return f.SetLock(owner, l) })
	}
	l, errno := f.GetLock(owner, l)
	*arg = syscall.Flock_t{Type: int16(l.Type), Whence: int16(l.Whence), Start: int64(l.Start), Len: int64(l.Len), Pid: int32(l.Owner)}
	return errno
}
