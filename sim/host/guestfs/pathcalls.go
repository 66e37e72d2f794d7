//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

const (
	sysOpenat2    = 437
	sysFaccessat2 = 439
	sysFchmodat2  = 452
)

// writableDevices are the files outside the disk that a guest may open for writing.
var writableDevices = []string{"/dev/null", "/dev/stdout", "/dev/stderr"}

func (s *Session) locateArgument(c Call, spec layer.PathCall, i int, creates bool) (location, syscall.Errno) {
	if !spec.At {
		return s.locate(atCwd, stringAt(c, i), creates)
	}
	l, errno := s.locate(c.Int(i-1), stringAt(c, i), creates)
	if c.Trap() == syscall.SYS_UTIMENSAT && c.Pointer(i) == nil {
		l.at = fs.AtEmptyPath
	}
	return l, errno
}

func (s *Session) pathCall(c Call, spec layer.PathCall) (r int, errno syscall.Errno, handled bool) {
	writes := spec.Changes
	switch c.Trap() {
	case sysOpenat2: // callers fall back to openat
		return 0, syscall.ENOSYS, true
	case syscall.SYS_CHDIR:
		if writes = true; stringAt(c, 0) == s.realWorkDir && s.run == nil {
			s.setWorkDir(nil)
			return 0, 0, true
		}
	case syscall.SYS_OPENAT:
		spec.Creates, spec.Changes = c.Int(2)&syscall.O_CREAT != 0, c.Int(2)&(syscall.O_CREAT|syscall.O_TRUNC) != 0
		writes = (spec.Changes || c.Int(2)&syscall.O_ACCMODE != syscall.O_RDONLY) && !slices.Contains(writableDevices, stringAt(c, 1))
	}
	l, errno := s.locateArgument(c, spec, spec.Path, spec.Creates && spec.Second == 0)
	second := l
	if errno == 0 && spec.Second != 0 {
		second, errno = s.locateArgument(c, spec, spec.Second, true)
	}
	switch {
	case errno != 0:
		return 0, errno, true
	case l.mount != second.mount:
		return 0, s.moveAcross(l, second, spec), true
	case l.mount == nil && writes && !l.kept:
		s.env.Refused()
		return 0, syscall.EROFS, true
	case l.mount == nil:
		return 0, 0, false
	case spec.Changes:
		s.crashPoint(l.mount)
	}
	r, errno = s.nameCall(c, l, second)
	if errno == 0 && spec.Unlinks && s.hasFaults(l.mount) {
		s.unlocked(s.env.AfterRename)
	}
	return r, errno, true
}

// nameCall makes a call that is about a name.
func (s *Session) nameCall(c Call, l, second location) (int, syscall.Errno) {
	switch m := l.mount; c.Trap() {
	case syscall.SYS_OPENAT:
		f, errno := m.Open(l.dir, l.path, abi.PortableFlags(c.Int(2)), uint32(c.Int(3))&^umask)
		if errno != 0 {
			return 0, errno
		}
		return s.install(f)
	case syscall.SYS_CHDIR:
		return 0, s.chdir(l)
	case syscall.SYS_MKDIRAT:
		return 0, m.Mkdir(l.dir, l.path, uint32(c.Int(2))&^umask)
	case syscall.SYS_MKNODAT:
		if c.Int(2)&fs.TypeMask != fs.TypeSocket {
			return 0, syscall.EOPNOTSUPP
		}
		return 0, m.MakeSocket(l.dir, l.path, uint32(c.Int(2))&^umask)
	case syscall.SYS_UNLINKAT:
		return 0, m.Remove(l.dir, l.path, c.Int(2))
	case syscall.SYS_SYMLINKAT:
		return 0, m.Symlink(stringAt(c, 0), l.dir, l.path)
	case syscall.SYS_LINKAT:
		return 0, m.Link(l.dir, l.path, second.dir, second.path, c.Int(4)|l.at)
	case syscall.SYS_RENAMEAT:
		return 0, m.Rename(l.dir, l.path, second.dir, second.path, 0)
	case sysRenameat2:
		return 0, m.Rename(l.dir, l.path, second.dir, second.path, c.Int(4))
	case syscall.SYS_READLINKAT:
		target, errno := m.Readlink(l.dir, l.path)
		if l.at != 0 {
			target, _ = l.dir.Path()
			errno = 0
		}
		return copy(bytesAt(c, 2), target), errno
	}
	return 0, s.fileCall(c, l)
}

// MakeSocket creates the file of a unix socket, on the disk of the guest that calls it.
func MakeSocket(path string) error { return syscall.Mknod(path, syscall.S_IFSOCK|0o777, 0) }

// fileCall makes a call that is about the existing file at a location.
func (s *Session) fileCall(c Call, l location) syscall.Errno {
	m, at := l.mount, l.at
	switch c.Trap() {
	case sysFstatat, sysFaccessat2, sysFchmodat2, syscall.SYS_UTIMENSAT:
		at |= c.Int(3)
	case syscall.SYS_FCHOWNAT:
		at |= c.Int(4)
	case sysStatx: // callers fall back to fstatat
		return syscall.ENOSYS
	}
	st, errno := m.Stat(l.dir, l.path, at)
	if errno != 0 {
		return errno
	}
	switch c.Trap() {
	case sysFstatat:
		putStat((*syscall.Stat_t)(c.Pointer(2)), st)
	case syscall.SYS_STATFS:
		putStatfs((*syscall.Statfs_t)(c.Pointer(1)), m.Statfs())
	case syscall.SYS_TRUNCATE:
		return m.Truncate(l.dir, l.path, c.Int(1))
	case syscall.SYS_FCHMODAT, sysFchmodat2:
		return m.Chmod(l.dir, l.path, uint32(c.Int(2)), at)
	case syscall.SYS_UTIMENSAT:
		times := (*[2]syscall.Timespec)(c.Pointer(2))
		return m.SetTimes(l.dir, l.path, s.timeOf(times, 0), s.timeOf(times, 1), at)
	case syscall.SYS_FACCESSAT, sysFaccessat2, syscall.SYS_FCHOWNAT:
	default:
		return syscall.EOPNOTSUPP
	}
	return 0
}
