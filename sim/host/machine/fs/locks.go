package fs

import (
	"io"
	"math"
	"slices"
	"syscall"
)

// Owner is who holds a record lock: the id of a process, or OpenFile.
type Owner int

// OpenFile is the Owner of the locks that belong to an open file description (F_OFD_SETLK).
const OpenFile Owner = -1

// LockType is the l_type of a record lock.
type LockType int16

// The types.
const (
	ReadLock LockType = iota
	WriteLock
	Unlock
)

// Lock is struct flock.
type Lock struct {
	Type       LockType
	Whence     int
	Start, Len int
	Owner      Owner // set by GetLock
}

// lock is an advisory lock that is held.
type lock struct {
	node      *node
	holder    holder
	flock     bool // locks of flock and of fcntl do not see each other
	from, to  int
	exclusive bool
}

// holder is a process, or else an open file description.
type holder struct {
	process Owner
	file    *File
}

func (l lock) overlaps(other lock) bool {
	return l.node == other.node && l.flock == other.flock && l.from < other.to && other.from < l.to
}

func (m *Mount) conflict(l lock) (lock, bool) {
	for _, held := range m.locks {
		if held.holder != l.holder && l.overlaps(held) && (l.exclusive || held.exclusive) {
			return held, true
		}
	}
	for _, other := range m.others() { // whose holders are others, whatever their ids
		for _, held := range other.locks {
			if l.overlaps(held) && (l.exclusive || held.exclusive) {
				return held, true
			}
		}
	}
	return lock{}, false
}

func (m *Mount) acquire(l lock) syscall.Errno {
	if _, taken := m.conflict(l); taken {
		return syscall.EAGAIN
	}
	m.release(l)
	m.locks = slices.DeleteFunc(m.locks, func(held lock) bool {
		adjacent := held.to == l.from || held.from == l.to
		if adjacent = adjacent && held.node == l.node && held.holder == l.holder && held.exclusive == l.exclusive; adjacent {
			l.from, l.to = min(l.from, held.from), max(l.to, held.to)
		}
		return adjacent
	})
	m.locks = append(m.locks, l)
	return 0
}

// release frees the range of l, and keeps what its holder has on either side.
func (m *Mount) release(l lock) {
	var sides []lock
	m.locks = slices.DeleteFunc(m.locks, func(held lock) bool {
		if held.holder != l.holder || !l.overlaps(held) {
			return false
		}
		m.wakeOthers()
		left, right := held, held
		left.to, right.from = l.from, l.to
		sides = append(sides, left, right)
		return true
	})
	m.locks = append(m.locks, slices.DeleteFunc(sides, func(side lock) bool { return side.from >= side.to })...)
}

// Flock is flock(2). It fails with EAGAIN where that would wait.
func (f *File) Flock(op int) syscall.Errno {
	op &^= FlockNoWait
	switch {
	case op != FlockShared && op != FlockExclusive && op != FlockUnlock:
		return syscall.EINVAL
	case f.flags&PathOnly != 0:
		return syscall.EBADF
	}
	l := lock{node: f.node, holder: holder{OpenFile, f}, flock: true, to: math.MaxInt, exclusive: op == FlockExclusive}
	if f.mount.release(l); op == FlockUnlock { // a conversion is not atomic
		return 0
	}
	return f.mount.acquire(l)
}

// SetLock is F_SETLK. It fails with EAGAIN where F_SETLKW would wait.
func (f *File) SetLock(owner Owner, arg Lock) syscall.Errno {
	l, errno := f.recordLock(owner, arg)
	switch {
	case errno != 0:
		return errno
	case arg.Type == Unlock:
		f.mount.release(l)
		return 0
	case l.exclusive && !f.Writable(), !l.exclusive && !f.Readable():
		return syscall.EBADF
	}
	return f.mount.acquire(l)
}

// GetLock is F_GETLK. It returns a conflicting lock, or the argument with the type Unlock.
func (f *File) GetLock(owner Owner, arg Lock) (Lock, syscall.Errno) {
	l, errno := f.recordLock(owner, arg)
	if errno == 0 && arg.Type == Unlock {
		errno = syscall.EINVAL
	}
	if errno != 0 {
		return arg, errno
	}
	held, taken := f.mount.conflict(l)
	if !taken {
		arg.Type = Unlock
		return arg, 0
	}
	arg = Lock{Type: ReadLock, Start: held.from, Owner: held.holder.process}
	if held.exclusive {
		arg.Type = WriteLock
	}
	if held.to != math.MaxInt {
		arg.Len = held.to - held.from
	}
	return arg, 0
}

func (f *File) recordLock(owner Owner, arg Lock) (lock, syscall.Errno) {
	l := lock{node: f.node, holder: holder{process: owner}, from: arg.Start, to: math.MaxInt, exclusive: arg.Type == WriteLock}
	if owner == OpenFile {
		l.holder.file = f
	}
	switch arg.Whence {
	case io.SeekCurrent:
		l.from += f.offset
	case io.SeekEnd:
		l.from += f.node.size
	}
	if arg.Len < 0 {
		l.from, l.to = l.from+arg.Len, l.from
	} else if arg.Len > 0 {
		l.to = l.from + min(arg.Len, math.MaxInt-max(l.from, 0))
	}
	switch {
	case f.flags&PathOnly != 0:
		return l, syscall.EBADF
	case l.from < 0, arg.Whence < io.SeekStart || arg.Whence > io.SeekEnd, arg.Type < ReadLock || arg.Type > Unlock:
		return l, syscall.EINVAL
	}
	return l, 0
}
