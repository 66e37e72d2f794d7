//go:build linux && (amd64 || arm64)

package guestfs

import "syscall"

const (
	umask           = 0o022
	oTmpfile        = 0x400000
	renameNoReplace = 1
)

// create gives a vacant name a new node.
func (s *Session) create(e entry, k kind, perm int) *node {
	n := s.disk.newNode(k, uint32(perm)&0o7777&^umask)
	n.modified = s.env.Now()
	s.disk.change(n.modified, edit{e.dir, e.name, n})
	return n
}

func (s *Session) openFile(l location, flags, perm int) (int, syscall.Errno) {
	exclusive := flags&(syscall.O_CREAT|syscall.O_EXCL) == syscall.O_CREAT|syscall.O_EXCL
	e, errno := s.find(l, flags&syscall.O_NOFOLLOW == 0 && !exclusive)
	o := &opened{node: e.node, flags: flags}
	switch {
	case errno != 0:
		return 0, errno
	case flags&oTmpfile != 0:
		return 0, syscall.EOPNOTSUPP
	case e.node == nil && flags&syscall.O_CREAT == 0:
		return 0, syscall.ENOENT
	case e.node == nil:
		if errno := s.allocate(); errno != 0 {
			return 0, errno
		}
		o.node = s.create(e, regular, perm)
	case exclusive:
		return 0, syscall.EEXIST
	case e.node.kind != directory && flags&syscall.O_DIRECTORY != 0:
		return 0, syscall.ENOTDIR
	case e.node.kind == symlink:
		return 0, syscall.ELOOP
	case e.node.kind == directory && (o.writable() || flags&(syscall.O_CREAT|syscall.O_TRUNC) != 0):
		return 0, syscall.EISDIR
	case flags&syscall.O_TRUNC != 0:
		if errno := s.truncate(e.node, 0); errno != 0 {
			return 0, errno
		}
	}
	return s.install(o)
}

func (s *Session) mkdir(l location, perm int) syscall.Errno {
	e, errno := s.vacant(l)
	if errno == 0 {
		s.create(e, directory, perm)
	}
	return errno
}

func (s *Session) symlink(target string, l location) syscall.Errno {
	e, errno := s.vacant(l)
	if errno == 0 {
		n := s.create(e, symlink, 0)
		n.target, n.perm = target, 0o777
	}
	return errno
}

func (s *Session) link(from, to location, follow bool) syscall.Errno {
	old, errno := s.existing(from, follow)
	if errno != 0 {
		return errno
	}
	e, errno := s.vacant(to)
	switch {
	case errno != 0:
		return errno
	case old.node.kind == directory:
		return syscall.EPERM
	}
	s.disk.change(s.env.Now(), edit{e.dir, e.name, old.node})
	return 0
}

// remove is rmdir if dir is set, and unlink otherwise.
func (s *Session) remove(l location, dir bool) syscall.Errno {
	e, errno := s.existing(l, false)
	if errno == 0 {
		errno = removable(e, dir)
	}
	if errno == 0 {
		s.disk.change(s.env.Now(), edit{e.dir, e.name, nil})
	}
	return errno
}

// removable says why an existing entry cannot be removed by a call that expects a directory, or not.
func removable(e entry, dir bool) syscall.Errno {
	switch isDir := e.node.kind == directory; {
	case isDir && !dir:
		return syscall.EISDIR
	case !isDir && dir:
		return syscall.ENOTDIR
	case e.special():
		return syscall.EBUSY
	case len(e.node.entries) > 0:
		return syscall.ENOTEMPTY
	}
	return 0
}

func (s *Session) rename(from, to location, flags int) syscall.Errno {
	old, errno := s.find(from, false)
	if errno != 0 {
		return errno
	}
	e, errno := s.find(to, false)
	switch {
	case errno != 0:
		return errno
	case old.node == nil:
		return syscall.ENOENT
	case old.special() || e.special():
		return syscall.EBUSY
	case flags&^renameNoReplace != 0 || contains(old.node, e.dir):
		return syscall.EINVAL
	case e.node != nil && flags != 0:
		return syscall.EEXIST
	case e.node == old.node:
		return 0
	case e.node != nil:
		if errno := removable(e, old.node.kind == directory); errno != 0 {
			return errno
		}
	}
	s.disk.change(s.env.Now(), edit{old.dir, old.name, nil}, edit{e.dir, e.name, old.node})
	return 0
}

// contains reports whether dir is ancestor, or below it.
func contains(ancestor, dir *node) bool {
	for dir != ancestor && dir.parent != dir {
		dir = dir.parent
	}
	return dir == ancestor
}
