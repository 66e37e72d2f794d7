//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// The word of a robust or priority-inheriting futex has the id of its owner. That is a simulated id, so the real kernel can
// do nothing with it. Threads have no priorities here, so there is none to inherit.
const (
	futexOwner     = 1<<30 - 1
	futexOwnerDied = 1 << 30
	futexWaiters   = 1 << 31
)

// lockPI waits until the futex has no owner. The bit for waiters makes the owner unlock it with a call.
func (t *thread) lockPI(deadline int64, late syscall.Errno) result {
	address, waited := t.Args[0], uint32(0)
	return t.retry(wait{deadline: deadline, late: fail(late), attempt: func() result {
		switch word := load[uint32](t, address); {
		case t.faulted || int(word&futexOwner) == t.id:
			return fail(syscall.EDEADLK)
		case word&futexOwner == 0:
			return store(t, address, word&futexOwnerDied|waited|uint32(t.id))
		default:
			waited = futexWaiters
			store(t, address, word|futexWaiters)
			return blocked
		}
	}, interrupted: restartsAlways})
}

// restartsAlways returns the kernel's ERESTARTNOINTR.
func restartsAlways() result { return restart - 1 }

func (t *thread) unlockPI() result {
	if int(load[uint32](t, t.Args[0])&futexOwner) != t.id {
		return fail(syscall.EPERM)
	}
	t.host.changed()
	return store(t, t.Args[0], uint32(0))
}

// abandonFutexes marks the robust futexes of a thread that is about to end, and wakes their waiters.
func (t *thread) abandonFutexes() {
	const longestList, inheritsPriority = 2048, 1
	if t.host.rules.NoRobustFutexes {
		return
	}
	head := t.RobustList()
	list, ok := tape.Load[struct{ next, offset, pending uint64 }](t.Thread, head)
	for entry, n := list.next&^inheritsPriority, 0; ok && entry != head && n < longestList; n++ {
		t.abandonFutex(entry + list.offset)
		entry, ok = tape.Load[uint64](t.Thread, entry)
		entry &^= inheritsPriority
	}
	if list.pending != 0 {
		t.abandonFutex(list.pending&^inheritsPriority + list.offset)
	}
}

func (t *thread) abandonFutex(address uint64) {
	word, ok := tape.Load[uint32](t.Thread, address)
	if owner := int(word & futexOwner); ok && owner == t.id {
		tape.Store(t.Thread, address, word&futexWaiters|futexOwnerDied)
	} else if !ok || owner != 0 { // without an owner, the thread may have been woken in place of another
		return
	}
	t.process.wake(futexWait{address: address, bits: allBits, shared: true}, 1)
	t.host.changed()
}

func (p *process) abandonFutexes() {
	for _, t := range p.threads() {
		t.abandonFutexes()
	}
}
