//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/semaphore"
)

// semaphoreSet is a set of System V semaphores. It ends with the incarnation.
type semaphoreSet struct {
	semaphore.Set
	id, key, mode     int
	operated, changed int64 // seconds on the wall clock
}

// The limits of Linux.
const maxSemaphoreSets, maxSemaphores, maxSemaphoreOperations = 32000, 32000, 500

// semaphoreStatus is struct semid_ds.
type semaphoreStatus struct {
	ipcPermissions
	abi.SemaphoreTimes
	size uint64
	_    [2]uint64
}

func (t *thread) semget() result {
	h, key, size := t.host, t.int(0), t.int(1)
	i := slices.IndexFunc(h.semaphores, func(s *semaphoreSet) bool { return s.key == key && key != ipcPrivate })
	switch {
	case size < 0 || size > maxSemaphores:
		return fail(syscall.EINVAL)
	case i >= 0 && t.has(2, ipcCreate) && t.has(2, ipcExclusive):
		return fail(syscall.EEXIST)
	case i >= 0 && size > len(h.semaphores[i].Members):
		return fail(syscall.EINVAL)
	case i >= 0:
		return result(h.semaphores[i].id)
	case key != ipcPrivate && !t.has(2, ipcCreate):
		return fail(syscall.ENOENT)
	case size == 0:
		return fail(syscall.EINVAL)
	case len(h.semaphores) == maxSemaphoreSets:
		return fail(syscall.ENOSPC)
	}
	s := &semaphoreSet{id: h.newID(), key: key, mode: t.int(2) & 0o777, changed: h.wallClock().Unix()}
	s.Members, h.semaphores = make([]semaphore.Semaphore, size), append(h.semaphores, s)
	return result(s.id)
}

// onSemaphores makes the handler of a call whose first argument is the id of a set.
func onSemaphores(handle func(*thread, *semaphoreSet) result) handler {
	return func(t *thread) result {
		for _, s := range t.host.semaphores {
			if s.id == t.int(0) {
				defer t.host.changed()
				return handle(t, s)
			}
		}
		return fail(syscall.EINVAL)
	}
}

func (t *thread) semop(s *semaphoreSet) result      { return t.operate(s, never) }
func (t *thread) semtimedop(s *semaphoreSet) result { return t.operate(s, t.after(t.Args[3], nanos)) }

func (t *thread) operate(s *semaphoreSet, deadline int64) result {
	switch n := t.int(2); {
	case n <= 0:
		return fail(syscall.EINVAL)
	case n > maxSemaphoreOperations:
		return fail(syscall.E2BIG)
	}
	operations := loadAll[semaphore.Operation](t, t.Args[1], t.int(2))
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	r := s.Begin(t.process.id, operations)
	giveUp := func(errno syscall.Errno) result {
		s.Cancel(r, errno)
		return fail(r.Errno)
	}
	return t.retry(wait{deadline: deadline, interrupted: func() result { return giveUp(syscall.EINTR) }, attempt: func() result {
		switch {
		case r.Done && r.Errno == 0:
			s.operated = t.host.wallClock().Unix()
		case !r.Done && t.host.now() < deadline:
			return blocked
		}
		return giveUp(syscall.EAGAIN)
	}})
}

// The commands of semctl.
const semGetPID, semGetValue, semGetAll, semWaitingForMore, semWaitingForZero, semSetValue, semSetAll = 11, 12, 13, 14, 15, 16, 17

func (t *thread) semctl(s *semaphoreSet) result {
	h, values := t.host, make([]int, len(s.Members))
	switch at := t.Args[3]; t.int(2) {
	case ipcRemove:
		s.Remove()
		h.semaphores = slices.DeleteFunc(h.semaphores, func(o *semaphoreSet) bool { return o == s })
		return 0
	case ipcStat:
		times := abi.SemaphoreTimes{Operated: s.operated, Changed: s.changed}
		return store(t, at, semaphoreStatus{ipcPermissions: t.host.user().permissionsOf(s.key, s.mode), SemaphoreTimes: times, size: uint64(len(values))})
	case ipcSet:
		s.mode = int(load[ipcPermissions](t, at).mode & 0o777)
		return 0
	case semGetAll:
		all := make([]uint16, len(values))
		for i, m := range s.Members {
			all[i] = uint16(m.Value)
		}
		t.put(at, child.Bytes(all))
		return 0
	case semSetAll:
		for i, value := range loadAll[uint16](t, at, len(values)) {
			values[i] = int(value)
		}
		return t.assign(s, 0, values...)
	}
	return t.controlSemaphore(s, t.int(1))
}

func (t *thread) assign(s *semaphoreSet, from int, values ...int) result {
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	s.changed = t.host.wallClock().Unix()
	return fail(s.Assign(t.process.id, from, values...))
}

// controlSemaphore is semctl for the commands about one member.
func (t *thread) controlSemaphore(s *semaphoreSet, index int) result {
	if index < 0 || index >= len(s.Members) {
		return fail(syscall.EINVAL)
	}
	switch forMore, forZero := s.Waiting(index); t.int(2) {
	case semGetPID:
		return result(s.Members[index].LastPID)
	case semGetValue:
		return result(s.Members[index].Value)
	case semWaitingForMore:
		return result(forMore)
	case semWaitingForZero:
		return result(forZero)
	case semSetValue:
		return t.assign(s, index, t.int(3))
	}
	return t.refuse(fmt.Sprint("semctl command ", t.int(2)), syscall.EINVAL)
}
