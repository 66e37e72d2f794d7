//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// futexWait is the part of a wait that FUTEX_WAKE looks at. Its address is 0 in other waits.
type futexWait struct {
	address uint64
	bits    uint32
	shared  bool
	order   uint64 // waiters are woken first come, first served
}

const (
	futexWaitOp     = 0
	futexWakeOp     = 1
	futexRequeue    = 3
	futexCmpRequeue = 4
	futexLockPI     = 6
	futexUnlockPI   = 7
	futexTryLockPI  = 8
	futexWaitBits   = 9
	futexWakeBits   = 10
	futexLockPI2    = 13

	futexPrivate  = 128
	futexRealtime = 256

	allBits = ^uint32(0)
)

// futex is a synchronization point when it wakes a thread or is about to wait: a stall can hold the caller back there.
func (t *thread) futex() result {
	return t.atPoint(fault.OnSyncPoint, "", t.futexOperation)
}

func (t *thread) futexOperation() result {
	on := futexWait{address: t.Args[0], bits: allBits, shared: !t.has(1, futexPrivate)}
	op, clock := t.int(1)&^(futexPrivate|futexRealtime), clockMonotonic
	if t.has(1, futexRealtime) || op == futexLockPI {
		clock = clockRealtime
	}
	switch op {
	case futexWaitOp:
		return t.futexWait(on, t.after(t.Args[3], nanos))
	case futexWaitBits:
		on.bits = uint32(t.Args[5])
		return t.futexWait(on, t.until(t.Args[3], clock))
	case futexWakeBits:
		on.bits = uint32(t.Args[5])
		return t.process.wake(on, t.int(2))
	case futexWakeOp:
		if !on.shared && t.Args[2] == 1 {
			t.learn(waking, arg1|arg2, [3]uint64{})
		}
		return t.process.wake(on, t.int(2))
	case futexRequeue, futexCmpRequeue:
		if op == futexCmpRequeue && load[int32](t, on.address) != int32(t.Args[5]) {
			return fail(syscall.EAGAIN)
		}
		woken := t.process.wake(on, t.int(2))
		waiters := t.process.waiters(on)
		for _, w := range waiters[:min(len(waiters), max(t.int(3), 0))] {
			w.wait.futex.address = t.Args[4]
			woken++
		}
		return woken
	case futexLockPI, futexLockPI2:
		return t.lockPI(t.until(t.Args[3], clock), syscall.ETIMEDOUT)
	case futexTryLockPI:
		return t.lockPI(0, syscall.EAGAIN)
	case futexUnlockPI:
		return t.unlockPI()
	}
	return t.refuse(fmt.Sprint("futex operation ", op), syscall.ENOSYS)
}

func (t *thread) futexWait(on futexWait, deadline int64) result {
	switch {
	case load[int32](t, on.address) != int32(t.Args[2]) || t.faulted:
		return fail(syscall.EAGAIN)
	case deadline <= t.host.now():
		t.yield()
		return fail(syscall.ETIMEDOUT)
	}
	t.host.futexWaits++
	on.order = t.host.futexWaits
	w := wait{futex: on, deadline: deadline, late: fail(syscall.ETIMEDOUT), interrupted: interrupts}
	if deadline == never {
		w.interrupted = restarts
	}
	return t.block(w)
}

func (p *process) waiters(on futexWait) (all []*thread) {
	for _, t := range p.host.threads {
		if w := &t.wait.futex; w.address == on.address && w.bits&on.bits != 0 && t.process == p {
			all = append(all, t)
		}
	}
	slices.SortFunc(all, func(a, b *thread) int { return cmp.Compare(a.wait.futex.order, b.wait.futex.order) })
	return all
}

// wake wakes up to n waiters of the process. Which memory processes share is not known, so a shared futex also wakes the
// shared waits of all other processes: futex(2) allows spurious wake-ups.
func (p *process) wake(on futexWait, n int) result {
	waiters := p.waiters(on)
	waiters = waiters[:min(len(waiters), max(n, 0))]
	for _, t := range waiters {
		t.wait = done(0)
	}
	for i := 0; on.shared && i < len(p.host.threads); i++ {
		if t := p.host.threads[i]; t.process != p && t.wait.futex.shared {
			t.wait = done(0)
		}
	}
	return result(len(waiters))
}
