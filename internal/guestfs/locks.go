//go:build linux && (amd64 || arm64)

package guestfs

import (
	"io"
	"math"
	"slices"
	"syscall"
	"time"
)

const (
	ofdGetLock     = 36
	ofdSetLock     = 37
	ofdSetLockWait = 38

	lockPoll = time.Millisecond
)

// lock is an advisory lock. A machine runs one process, so conflicts are between its own descriptors.
type lock struct {
	node      *node
	owner     *opened // nil: a POSIX record lock, which the process owns
	flock     bool    // locks of flock and of fcntl do not see each other
	from, to  int
	exclusive bool
}

func (l lock) overlaps(m lock) bool {
	return l.node == m.node && l.flock == m.flock && l.from < m.to && m.from < l.to
}

func (s *Session) conflict(l lock) (lock, bool) {
	for _, m := range s.locks {
		if m.owner != l.owner && l.overlaps(m) && (l.exclusive || m.exclusive) {
			return m, true
		}
	}
	return lock{}, false
}

func (s *Session) acquire(l lock, wait bool) syscall.Errno {
	for _, taken := s.conflict(l); taken; _, taken = s.conflict(l) {
		if !wait {
			return syscall.EAGAIN
		}
		s.unlocked(func() { s.env.Sleep(lockPoll) })
	}
	s.release(l)
	s.locks = append(s.locks, l)
	return 0
}

// release frees the range of l, and keeps what its owner holds on either side.
func (s *Session) release(l lock) {
	var sides []lock
	s.locks = slices.DeleteFunc(s.locks, func(m lock) bool {
		if m.owner != l.owner || !l.overlaps(m) {
			return false
		}
		left, right := m, m
		left.to, right.from = l.from, l.to
		sides = append(sides, left, right)
		return true
	})
	s.locks = append(s.locks, slices.DeleteFunc(sides, func(m lock) bool { return m.from >= m.to })...)
}

func (s *Session) flock(o *opened, how int) syscall.Errno {
	l := lock{node: o.node, owner: o, flock: true, to: math.MaxInt, exclusive: how&syscall.LOCK_EX != 0}
	switch how &^ syscall.LOCK_NB {
	case syscall.LOCK_UN:
		s.release(l)
		return 0
	case syscall.LOCK_SH, syscall.LOCK_EX:
		s.release(l) // a conversion is not atomic
		return s.acquire(l, how&syscall.LOCK_NB == 0)
	}
	return syscall.EINVAL
}

// recordLock is the commands of fcntl that take a struct flock.
func (s *Session) recordLock(o *opened, command int, arg *syscall.Flock_t) syscall.Errno {
	l := lock{node: o.node, exclusive: arg.Type == syscall.F_WRLCK}
	l.from, l.to = o.lockRange(arg)
	if command >= ofdGetLock {
		l.owner = o
	}
	switch {
	case l.from < 0:
		return syscall.EINVAL
	case command == syscall.F_GETLK || command == ofdGetLock:
		s.describeConflict(l, arg)
		return 0
	case arg.Type == syscall.F_UNLCK:
		s.release(l)
		return 0
	case l.exclusive && !o.writable(), !l.exclusive && !o.readable():
		return syscall.EBADF
	}
	return s.acquire(l, command == syscall.F_SETLKW || command == ofdSetLockWait)
}

func (o *opened) lockRange(arg *syscall.Flock_t) (from, to int) {
	from = int(arg.Start)
	switch arg.Whence {
	case io.SeekCurrent:
		from += o.offset
	case io.SeekEnd:
		from += o.node.size
	}
	if arg.Len == 0 {
		return from, math.MaxInt
	}
	to = from + int(arg.Len)
	return min(from, to), max(from, to)
}

func (s *Session) describeConflict(l lock, arg *syscall.Flock_t) {
	m, taken := s.conflict(l)
	if !taken {
		arg.Type = syscall.F_UNLCK
		return
	}
	*arg = syscall.Flock_t{Type: syscall.F_RDLCK, Start: int64(m.from), Pid: -1}
	if m.exclusive {
		arg.Type = syscall.F_WRLCK
	}
	if m.to != math.MaxInt {
		arg.Len = int64(m.to - m.from)
	}
}
