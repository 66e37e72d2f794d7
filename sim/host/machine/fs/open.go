package fs

import (
	"strconv"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
)

// Open is openat. Here and in the other calls, a relative path starts at dir, or at the root if that is nil.
// The caller applies the umask.
func (m *Mount) Open(dir *File, path string, flags int, perm uint32) (*File, syscall.Errno) {
	if flags&PathOnly != 0 {
		flags &= PathOnly | Directory | NoFollow
	}
	switch {
	case flags&(Create|Directory) == Create|Directory:
		return nil, syscall.EINVAL
	case flags&TempFile != 0:
		return m.openTemp(dir, path, flags, perm)
	}
	exclusive, r := flags&(Create|Exclusive) == Create|Exclusive, resolution{mount: m, creates: flags&Create != 0}
	e, errno := r.from(dir, path, flags&NoFollow == 0 && !exclusive || strings.HasSuffix(path, "/"))
	switch {
	case r.creates && r.slash && e.dir != nil && !e.special():
		errno = syscall.EISDIR
	case errno != 0:
	case e.node == nil && flags&Create == 0:
		errno = syscall.ENOENT
	case e.node == nil && m.allows(e.dir, MayWrite) != 0:
		errno = syscall.EACCES
	case e.node == nil:
		e.node, errno = m.create(history.DiskCreate, e.slot, regular, perm, "")
	case exclusive:
		errno = syscall.EEXIST
	case e.node.kind != directory && (r.slash || flags&Directory != 0):
		errno = syscall.ENOTDIR
	default:
		errno = m.openExisting(e.node, flags)
	}
	if errno != 0 {
		return nil, errno
	}
	return m.openEntry(e, flags)
}

func (m *Mount) openEntry(e entry, flags int) (_ *File, errno syscall.Errno) {
	var source Source
	if flags&PathOnly == 0 && e.node.inLower() {
		source, errno = m.disk.lower.Open(e.node.origin)
	}
	if errno != 0 {
		return nil, errno
	}
	f := m.newFile(e, flags)
	f.source = source
	f.notify(Opened)
	return f, 0
}

// MakeSocket creates the name of a unix socket. A server that restarts removes a stale name only if it has that type.
func (m *Mount) MakeSocket(dir *File, path string, perm uint32) syscall.Errno {
	return m.MakeNode(dir, path, TypeSocket|perm)
}

// MakeNode is mknodat. The data of a FIFO is the front end's.
func (m *Mount) MakeNode(dir *File, path string, mode uint32) syscall.Errno {
	s, errno := m.vacant(dir, path, regular)
	special := mode & TypeMask
	switch {
	case errno != 0:
		return errno
	case special == TypeRegular:
		special = 0
	case special != 0 && special != TypeSocket && special != TypeFIFO:
		return syscall.EPERM
	}
	n, errno := m.create(history.DiskCreate, s, regular, mode, "")
	if errno == 0 {
		n.special = special
	}
	return errno
}

func (m *Mount) openExisting(n *node, flags int) syscall.Errno {
	switch {
	case flags&PathOnly != 0:
	case n.kind == symlink:
		return syscall.ELOOP
	case n.kind == directory && flags&(accessMode|Create|Truncate) != 0:
		return syscall.EISDIR
	case n.kind == directory && flags&Direct != 0:
		return syscall.EINVAL
	case m.allows(n, n.rightsFor(flags)) != 0:
		return syscall.EACCES
	case n.special == TypeSocket:
		return syscall.ENXIO
	case n.special == TypeFIFO:
	case flags&Truncate != 0:
		return m.truncate(n, 0)
	case flags&accessMode != ReadOnly:
		return m.copyUp(n)
	}
	return 0
}

// openTemp makes a file without a name, for O_TMPFILE.
func (m *Mount) openTemp(dir *File, path string, flags int, perm uint32) (*File, syscall.Errno) {
	if flags&Directory == 0 || flags&accessMode == ReadOnly {
		return nil, syscall.EINVAL
	}
	at := 0
	if flags&NoFollow != 0 {
		at = AtNoFollow
	}
	parent, errno := m.lookup(dir, path, at)
	switch {
	case errno != 0:
		return nil, errno
	case parent.kind != directory:
		return nil, syscall.ENOTDIR
	case parent.links == 0:
		return nil, syscall.EPERM
	case m.allows(parent, MayWrite|MayExecute) != 0:
		return nil, syscall.EACCES
	}
	if errno := m.allocate(); errno != 0 {
		return nil, errno
	}
	n := m.newNode(regular, perm)
	n.parent, n.name, n.linkable = parent, "#"+strconv.FormatUint(n.number, 10), flags&Exclusive == 0
	return m.newFile(entry{slot{parent, n.name}, n}, flags), 0
}
