package fs

import (
	"cmp"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
)

func (m *Mount) newNode(k kind, perm uint32) *node {
	n := m.disk.newNode(k, perm&0o7777)
	n.touch(m.env.Now())
	n.accessed = n.modified
	return n
}

// allocateName returns the error of a request that needs space for a name, or 0.
func (m *Mount) allocateName(op history.DiskOp, path, to string) syscall.Errno {
	if !m.grows(nodeSize) {
		return syscall.ENOSPC
	}
	errno := m.allocate()
	if errno != 0 {
		r := m.request(op, 0, 0)
		r.path, r.to = path, to
		m.disk.record(r, nil, errno)
	}
	return errno
}

// create gives a vacant name a new node.
func (m *Mount) create(op history.DiskOp, s slot, k kind, perm uint32, target string) (*node, syscall.Errno) {
	if errno := m.allocateName(op, s.path(), target); errno != 0 {
		return nil, errno
	}
	n := m.newNode(k, perm)
	n.target = target
	m.change(op, s.path(), target, change{edits: []edit{{s, n}}})
	m.disk.journal.join(n)
	m.notifyEntry(entry{s, n}, Created, 0)
	return n, 0
}

// Mkdir is mkdirat.
func (m *Mount) Mkdir(dir *File, path string, perm uint32) syscall.Errno {
	s, errno := m.vacant(dir, path, directory)
	if errno == 0 {
		_, errno = m.create(history.DiskMkdir, s, directory, perm&0o1777, "")
	}
	return errno
}

// Symlink is symlinkat.
func (m *Mount) Symlink(target string, dir *File, path string) syscall.Errno {
	if target == "" {
		return syscall.ENOENT
	}
	s, errno := m.vacant(dir, path, symlink)
	if errno == 0 {
		_, errno = m.create(history.DiskSymlink, s, symlink, 0o777, target)
	}
	return errno
}

// Readlink is readlinkat.
func (m *Mount) Readlink(dir *File, path string) (string, syscall.Errno) {
	n, errno := m.lookup(dir, path, AtNoFollow|AtEmptyPath)
	switch {
	case errno != 0:
		return "", errno
	case n.kind != symlink && path == "":
		return "", syscall.ENOENT
	case n.kind != symlink:
		return "", syscall.EINVAL
	}
	return n.target, 0
}

// Link is linkat. At holds AtFollow and AtEmptyPath.
func (m *Mount) Link(oldDir *File, oldPath string, dir *File, path string, at int) syscall.Errno {
	if at&AtFollow == 0 {
		at |= AtNoFollow
	}
	n, errno := m.lookup(oldDir, oldPath, at)
	if errno != 0 {
		return errno
	}
	s, errno := m.vacant(dir, path, regular)
	switch {
	case errno != 0:
		return errno
	case n.kind == directory:
		return syscall.EPERM
	case n.links == 0 && !n.linkable:
		return syscall.ENOENT
	}
	if errno = m.allocateName(history.DiskLink, n.path(), s.path()); errno == 0 {
		n.linkable = false
		m.change(history.DiskLink, n.path(), s.path(), change{edits: []edit{{s, n}}})
		m.notify(n, AttributesChanged, 0, "")
		m.notifyEntry(entry{s, n}, Created, 0)
	}
	return errno
}

// Remove is unlinkat: rmdir if at holds AtRemoveDir, and unlink otherwise.
func (m *Mount) Remove(dir *File, path string, at int) syscall.Errno {
	e, slash, errno := m.find(dir, path, false)
	rmdir := at&AtRemoveDir != 0
	switch {
	case errno != 0:
		return errno
	case e.node == nil:
		return syscall.ENOENT
	case rmdir && e.name == "..":
		return syscall.ENOTEMPTY
	case rmdir && e.node.label != "" && !strings.HasSuffix(strings.TrimRight(path, "/"), "."):
		return syscall.EBUSY
	case rmdir && e.name == ".":
		return syscall.EINVAL
	}
	if errno := m.allows(e.dir, MayWrite); errno != 0 && !e.special() {
		return errno
	}
	if errno := m.removable(e.node, rmdir || slash && e.node.kind != directory); errno != 0 {
		return errno
	}
	m.change(history.DiskRemove, e.path(), "", change{edits: []edit{{e.slot, nil}}, needs: emptied(e.node)})
	m.notifyUnlinked(e.node)
	m.notifyEntry(e, Deleted, 0)
	return 0
}

// removable says why a node cannot be removed by a call that expects a directory, or not.
func (m *Mount) removable(n *node, dir bool) syscall.Errno {
	switch isDir := n.kind == directory; {
	case isDir && !dir:
		return syscall.EISDIR
	case !isDir && dir:
		return syscall.ENOTDIR
	case !m.disk.isEmpty(n):
		return syscall.ENOTEMPTY
	}
	return 0
}

// emptied returns what the removal of a node needs: a directory must be empty on the medium too.
func emptied(n *node) []*node {
	if n == nil || n.kind != directory {
		return nil
	}
	return []*node{n}
}

// Rename is renameat2.
func (m *Mount) Rename(oldDir *File, oldPath string, dir *File, path string, flags int) syscall.Errno {
	if flags != 0 && flags != NoReplace && flags != Exchange {
		return syscall.EINVAL
	}
	from, fromSlash, fromErrno := m.find(oldDir, oldPath, false)
	to, toSlash, errno := m.find(dir, path, false)
	switch { // Linux resolves both directories before either name
	case from.dir == nil:
		return fromErrno
	case to.dir == nil:
		return errno
	case from.special(), to.special() && flags != NoReplace:
		return syscall.EBUSY
	case to.special():
		return syscall.EEXIST
	case from.node == nil:
		return cmp.Or(fromErrno, syscall.ENOENT)
	case errno == 0:
		errno = m.renamable(from, to, fromSlash, toSlash, flags)
	}
	if errno == 0 && from.node != to.node {
		m.rename(from, to, flags == Exchange)
	}
	return errno
}

// renamable makes the checks of a rename in the order of Linux.
func (m *Mount) renamable(from, to entry, fromSlash, toSlash bool, flags int) syscall.Errno {
	exchange := flags == Exchange
	switch {
	case exchange && to.node == nil:
		return syscall.ENOENT
	case flags == NoReplace && to.node != nil:
		return syscall.EEXIST
	case exchange && toSlash && to.node.kind != directory, from.node.kind != directory && (fromSlash || toSlash && !exchange):
		return syscall.ENOTDIR
	case contains(from.node, to.dir), exchange && contains(to.node, from.dir):
		return syscall.EINVAL
	case contains(to.node, from.dir):
		return syscall.ENOTEMPTY
	case to.node == from.node:
		return 0
	case m.allows(from.dir, MayWrite) != 0, m.allows(to.dir, MayWrite) != 0:
		return syscall.EACCES
	case from.node.label != "", to.node != nil && to.node.label != "":
		return syscall.EBUSY
	case exchange || to.node == nil:
		return 0
	}
	return m.removable(to.node, from.node.kind == directory)
}

func (m *Mount) rename(from, to entry, exchange bool) {
	c := change{edits: []edit{{from.slot, nil}, {to.slot, from.node}}, needs: emptied(to.node)}
	if exchange {
		c.edits[0].to, c.needs = to.node, from.dir.ancestry()
	}
	if from.dir != to.dir {
		c.needs = append(c.needs, to.dir.ancestry()...)
	}
	if n := from.node; m.disk.config.Mode == Ext4 && to.node != nil && n.kind == regular {
		n.absorb(0, n.size)
		c.file, c.mark = n, n.medium.Mark()
	}
	m.change(history.DiskRename, from.path(), to.path(), c)
	m.noteRename(to)
	for _, f := range m.open {
		if at := (entry{f.slot, f.node}); at == from {
			f.slot = to.slot
		} else if at == to && exchange {
			f.slot = from.slot
		}
	}
	m.notifyMoved(from, to.slot)
	m.notify(from.node, SelfMoved, 0, "")
	if exchange {
		m.notifyMoved(to, from.slot)
		m.notify(to.node, SelfMoved, 0, "")
	} else if to.node != nil {
		m.notifyUnlinked(to.node)
	}
}

// ancestry returns a directory and those above it, without the root.
func (n *node) ancestry() (all []*node) {
	for ; n.parent != n; n = n.parent {
		all = append(all, n)
	}
	return all
}

// contains reports whether dir is ancestor, or below it.
func contains(ancestor, dir *node) bool {
	for dir != ancestor && dir.parent != dir {
		dir = dir.parent
	}
	return dir == ancestor
}
