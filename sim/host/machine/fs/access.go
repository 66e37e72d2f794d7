package fs

import "syscall"

// The rights that Access checks.
const (
	MayExecute = 1
	MayWrite   = 2
	MayRead    = 4
)

// allows checks the permissions of the owner, because a host has one user and all files are that user's.
func (m *Mount) allows(n *node, rights uint32) syscall.Errno {
	if m.env.Permissions && n.perm>>6&rights != rights && (m.env.Privileged == nil || !m.env.Privileged()) {
		return syscall.EACCES
	}
	return 0
}

// rightsFor returns what opening the file with these flags needs.
func (n *node) rightsFor(flags int) (rights uint32) {
	if flags&accessMode != WriteOnly {
		rights |= MayRead
	}
	if flags&(accessMode|Truncate) != 0 && (!n.writable || n.altered) {
		rights |= MayWrite
	}
	return rights
}

// Access is faccessat. At holds AtNoFollow and AtEmptyPath.
func (m *Mount) Access(dir *File, path string, rights uint32, at int) syscall.Errno {
	n, errno := m.lookup(dir, path, at)
	switch {
	case errno != 0:
		return errno
	case rights&MayExecute != 0 && n.perm&0o111 == 0:
		return syscall.EACCES
	}
	return m.allows(n, rights)
}

// OpenExecutable opens a regular file for execve, which needs no right to read it.
func (m *Mount) OpenExecutable(dir *File, path string) (*File, syscall.Errno) {
	if errno := m.Access(dir, path, MayExecute, 0); errno != 0 {
		return nil, errno
	}
	e, _, errno := m.find(dir, path, true)
	if errno != 0 {
		return nil, errno
	}
	return m.openEntry(e, ReadOnly)
}
