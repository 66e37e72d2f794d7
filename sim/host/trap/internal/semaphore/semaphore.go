//go:build linux && (amd64 || arm64)

package semaphore

import (
	"slices"
	"syscall"
)

// MaxValue is the greatest value of a semaphore.
const MaxValue = 32767

// Operation is struct sembuf. A change of 0 waits until the value is 0.
type Operation struct {
	Index  uint16
	Change int16
	Flags  int16
}

// The flags of an operation.
const (
	noWait = 0o4000
	undo   = 0x1000
)

// Semaphore is one member of a set.
type Semaphore struct {
	Value   int
	LastPID int         // of the process that changed it last
	undo    map[int]int // by process: what is added when it ends
}

// Set is a set of semaphores. Invariant: no request that waits could take effect.
type Set struct {
	Members []Semaphore
	Used    bool       // a request has taken effect
	waiting []*Request // oldest first
}

// Request is one call of semop(2). Its operations take effect together.
type Request struct {
	Done  bool
	Errno syscall.Errno

	pid        int
	operations []Operation
	obstacle   Operation // that has to wait
}

// Begin makes a request. One that is not done waits, and takes effect at the moment that it can.
func (s *Set) Begin(pid int, operations []Operation) *Request {
	r := &Request{pid: pid, operations: operations}
	if slices.ContainsFunc(operations, func(o Operation) bool { return int(o.Index) >= len(s.Members) }) {
		r.Done, r.Errno = true, syscall.EFBIG
		return r
	}
	s.waiting = append(s.waiting, r)
	s.settle()
	return r
}

// Cancel ends a request that waits.
func (s *Set) Cancel(r *Request, errno syscall.Errno) {
	if !r.Done {
		r.Done, r.Errno = true, errno
		s.waiting = slices.DeleteFunc(s.waiting, func(o *Request) bool { return o == r })
	}
}

// settle completes all requests that can be.
func (s *Set) settle() {
	for i := 0; i < len(s.waiting); i++ {
		if r := s.waiting[i]; s.try(r) {
			r.Done, s.waiting, i = true, slices.Delete(s.waiting, i, i+1), -1
		}
	}
}

// try reports whether a request has taken effect or failed.
func (s *Set) try(r *Request) bool {
	changes := map[uint16]int{}
	for _, o := range r.operations {
		changes[o.Index] += int(o.Change)
		switch value := s.Members[o.Index].Value + changes[o.Index]; {
		case value > MaxValue:
			r.Errno = syscall.ERANGE
			return true
		case value >= 0 && (o.Change != 0 || value == 0):
		case o.Flags&noWait != 0:
			r.Errno = syscall.EAGAIN
			return true
		default:
			r.obstacle = o
			return false
		}
	}
	for _, o := range r.operations {
		m := &s.Members[o.Index]
		m.Value, m.LastPID = m.Value+int(o.Change), r.pid
		if o.Flags&undo != 0 {
			if m.undo == nil {
				m.undo = map[int]int{}
			}
			m.undo[r.pid] -= int(o.Change)
		}
	}
	s.Used = true
	return true
}

// Assign sets the members from an index on, and forgets what was to be undone for them.
func (s *Set) Assign(pid, from int, values ...int) syscall.Errno {
	if slices.Min(values) < 0 || slices.Max(values) > MaxValue {
		return syscall.ERANGE
	}
	for i, value := range values {
		s.Members[from+i] = Semaphore{Value: value, LastPID: pid}
	}
	s.settle()
	return 0
}

// Waiting returns how many requests wait for a member to grow, and for it to be 0.
func (s *Set) Waiting(index int) (forMore, forZero int) {
	for _, r := range s.waiting {
		switch {
		case int(r.obstacle.Index) != index:
		case r.obstacle.Change == 0:
			forZero++
		default:
			forMore++
		}
	}
	return forMore, forZero
}

// Leave drops the requests of a process that has ended, and undoes what it has asked to be undone.
func (s *Set) Leave(pid int) {
	s.waiting = slices.DeleteFunc(s.waiting, func(r *Request) bool { return r.pid == pid })
	for i := range s.Members {
		m := &s.Members[i]
		if change := m.undo[pid]; change != 0 {
			m.Value, m.LastPID = max(0, min(m.Value+change, MaxValue)), pid
		}
		delete(m.undo, pid)
	}
	s.settle()
}

// Remove fails all requests that wait.
func (s *Set) Remove() {
	for len(s.waiting) > 0 {
		s.Cancel(s.waiting[0], syscall.EIDRM)
	}
}
