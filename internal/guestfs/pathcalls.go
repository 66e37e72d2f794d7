//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"syscall"
)

const (
	atCwd             = -100
	atSymlinkNoFollow = 0x100
	atRemoveDir       = 0x200
	atSymlinkFollow   = 0x400
	atEmptyPath       = 0x1000

	sysOpenat2    = 437
	sysFaccessat2 = 439
	sysFchmodat2  = 452
)

// pathSpec says where a system call has its paths.
type pathSpec struct {
	path, second int  // argument numbers; second is 0 if there is only one path
	at           bool // the argument before each path is the directory at which it starts
	changes      bool
}

var pathCalls = map[uintptr]pathSpec{
	syscall.SYS_OPENAT:     {path: 1, at: true}, // its flags say whether it changes anything
	sysOpenat2:             {path: 1, at: true},
	sysFstatat:             {path: 1, at: true},
	sysStatx:               {path: 1, at: true},
	syscall.SYS_FACCESSAT:  {path: 1, at: true},
	sysFaccessat2:          {path: 1, at: true},
	syscall.SYS_READLINKAT: {path: 1, at: true},
	syscall.SYS_STATFS:     {},
	syscall.SYS_GETXATTR:   {},
	syscall.SYS_LGETXATTR:  {},
	syscall.SYS_CHDIR:      {changes: true}, // all guests share the working directory

	syscall.SYS_MKDIRAT:      {path: 1, at: true, changes: true},
	syscall.SYS_MKNODAT:      {path: 1, at: true, changes: true},
	syscall.SYS_UNLINKAT:     {path: 1, at: true, changes: true},
	syscall.SYS_FCHMODAT:     {path: 1, at: true, changes: true},
	sysFchmodat2:             {path: 1, at: true, changes: true},
	syscall.SYS_FCHOWNAT:     {path: 1, at: true, changes: true},
	syscall.SYS_UTIMENSAT:    {path: 1, at: true, changes: true},
	syscall.SYS_SYMLINKAT:    {path: 2, at: true, changes: true},
	syscall.SYS_LINKAT:       {path: 1, second: 3, at: true, changes: true},
	syscall.SYS_RENAMEAT:     {path: 1, second: 3, at: true, changes: true},
	sysRenameat2:             {path: 1, second: 3, at: true, changes: true},
	syscall.SYS_TRUNCATE:     {changes: true},
	syscall.SYS_SETXATTR:     {changes: true},
	syscall.SYS_LSETXATTR:    {changes: true},
	syscall.SYS_REMOVEXATTR:  {changes: true},
	syscall.SYS_LREMOVEXATTR: {changes: true},
}

// writableDevices are the files outside the disk that a guest may open for writing.
var writableDevices = []string{"/dev/null", "/dev/stdout", "/dev/stderr"}

func (spec pathSpec) location(c Call, i int) location {
	if spec.at {
		return location{c.Int(i - 1), stringAt(c, i)}
	}
	return location{atCwd, stringAt(c, i)}
}

func (s *Session) pathCall(c Call, spec pathSpec) (r int, errno syscall.Errno, handled bool) {
	l := spec.location(c, spec.path)
	second, changes, writes := l, spec.changes, spec.changes
	if spec.second != 0 {
		second = spec.location(c, spec.second)
	}
	switch c.Trap() {
	case sysOpenat2: // callers fall back to openat
		return 0, syscall.ENOSYS, true
	case syscall.SYS_OPENAT:
		changes = c.Int(2)&(syscall.O_CREAT|syscall.O_TRUNC) != 0
		writes = (changes || c.Int(2)&syscall.O_ACCMODE != syscall.O_RDONLY) && !slices.Contains(writableDevices, l.path)
	}
	switch {
	case s.inside(l) != s.inside(second):
		return 0, syscall.EXDEV, true
	case !s.inside(l) && writes:
		s.env.Refused()
		return 0, syscall.EROFS, true
	case !s.inside(l):
		return 0, 0, false
	}
	defer s.enter(changes)()
	r, errno = s.nameCall(c, l, second)
	return r, errno, true
}

func (s *Session) nameCall(c Call, l, second location) (int, syscall.Errno) {
	switch c.Trap() {
	case syscall.SYS_OPENAT:
		return s.openFile(l, c.Int(2), c.Int(3))
	case syscall.SYS_MKDIRAT:
		return 0, s.mkdir(l, c.Int(2))
	case syscall.SYS_UNLINKAT:
		return 0, s.remove(l, c.Int(2)&atRemoveDir != 0)
	case syscall.SYS_SYMLINKAT:
		return 0, s.symlink(stringAt(c, 0), l)
	case syscall.SYS_LINKAT:
		return 0, s.link(l, second, c.Int(4)&atSymlinkFollow != 0)
	case syscall.SYS_RENAMEAT:
		return 0, s.rename(l, second, 0)
	case sysRenameat2:
		return 0, s.rename(l, second, c.Int(4))
	}
	n, errno := s.subject(c, l)
	if errno != 0 {
		return 0, errno
	}
	return s.nodeCall(c, n)
}

// subject returns the existing node that a call is about.
func (s *Session) subject(c Call, l location) (*node, syscall.Errno) {
	flags := 0
	switch c.Trap() {
	case sysFstatat, sysFaccessat2, sysFchmodat2, syscall.SYS_UTIMENSAT:
		flags = c.Int(3)
	case syscall.SYS_FCHOWNAT:
		flags = c.Int(4)
	case syscall.SYS_READLINKAT:
		flags = atSymlinkNoFollow
	}
	if o := s.descriptor(l.fd); o != nil && l.path == "" && (flags&atEmptyPath != 0 || c.Pointer(1) == nil) {
		return o.node, 0
	}
	e, errno := s.existing(l, flags&atSymlinkNoFollow == 0)
	return e.node, errno
}

func (s *Session) nodeCall(c Call, n *node) (r int, errno syscall.Errno) {
	switch c.Trap() {
	case sysFstatat:
		n.stat((*syscall.Stat_t)(c.Pointer(2)))
	case syscall.SYS_STATFS:
		s.statfs((*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_READLINKAT:
		if n.kind != symlink {
			return 0, syscall.EINVAL
		}
		r = copy(bytesAt(c, 2), n.target)
	case syscall.SYS_TRUNCATE:
		errno = s.truncate(n, c.Int(1))
	case syscall.SYS_FCHMODAT, sysFchmodat2:
		n.perm = uint32(c.Int(2)) & 0o7777
	case syscall.SYS_UTIMENSAT:
		s.setTimes(n, (*[2]syscall.Timespec)(c.Pointer(2)))
	case syscall.SYS_FACCESSAT, sysFaccessat2, syscall.SYS_FCHOWNAT:
	case sysStatx: // callers fall back to fstatat
		errno = syscall.ENOSYS
	default:
		errno = syscall.EOPNOTSUPP
	}
	return r, errno
}
