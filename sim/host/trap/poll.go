//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// The bits of poll and epoll.
const (
	pollIn      = 0x1
	pollUrgent  = 0x2
	pollOut     = 0x4
	pollErr     = 0x8
	pollHup     = 0x10
	pollInvalid = 0x20
	pollInNorm  = 0x40
	pollOutNorm = 0x100

	alwaysReported = pollErr | pollHup | pollInvalid
)

func bitIf(condition bool, bit uint32) uint32 {
	if condition {
		return bit
	}
	return 0
}

// events returns the poll bits of a descriptor.
func (p *process) events(fd int) uint32 {
	d, open := p.descriptors[fd]
	if !open {
		return pollInvalid
	}
	return d.events()
}

func (d *description) events() uint32 {
	events, _ := d.ready()
	return events | bitIf(events&pollIn != 0, pollInNorm) | bitIf(events&pollOut != 0, pollOutNorm)
}

// awaitEvents waits until scan finds something, and then lets report end the call. Mask is the address of the signal mask
// that holds meanwhile, or 0. For a signal that only this mask lets through, the real kernel makes the call: it finds
// nothing ready, so it runs the handler and fails with EINTR.
func (t *thread) awaitEvents(deadline int64, mask uint64, scan func() int, report func()) result {
	unmasked := t.whenUnmasked(mask)
	expired := deadline <= t.host.now()
	return t.retry(wait{deadline: deadline, interrupted: interrupts, attempt: func() result {
		n := scan()
		if n == 0 && !expired && t.host.mono < deadline {
			r := unmasked()
			if r == native {
				t.resetPlaceholders()
			}
			return r
		}
		if n >= 0 {
			report()
		}
		return result(n)
	}})
}

// resetPlaceholders puts an empty epoll instance, which is never ready, behind the descriptors that can be waited for.
// epoll_pwait needs one, and mmap leaves a regular file, which is always ready, behind a number that is used again.
func (t *thread) resetPlaceholders() {
	empty, err := syscall.EpollCreate1(syscall.EPOLL_CLOEXEC)
	if err != nil {
		return
	}
	defer syscall.Close(empty)
	for fd, d := range t.process.descriptors {
		if _, isReal := d.file.(*signalFile); !isReal && pollable(d.file) {
			t.Install(fd, empty)
		}
	}
}

func (t *thread) poll() result  { return t.pollUntil(t.afterMillis(t.int(2)), 0) }
func (t *thread) ppoll() result { return t.pollUntil(t.after(t.Args[2], nanos), t.Args[3]) }

// pollRequest is struct pollfd.
type pollRequest struct {
	fd              int32
	events, revents uint16
}

func (t *thread) pollUntil(deadline int64, mask uint64) result {
	if t.Args[1] > procfs.MaxOpenFiles {
		return fail(syscall.EINVAL)
	}
	requests := loadAll[pollRequest](t, t.Args[0], t.int(1))
	if t.Number != syscall.SYS_PPOLL {
		t.learnInput(polling, arg1|t.ifZero(2), child.Bytes(requests))
	}
	scan := func() (found int) {
		for i := range requests {
			q := &requests[i]
			if q.revents = 0; q.fd >= 0 {
				q.revents = uint16(t.process.events(int(q.fd))) & (q.events | alwaysReported)
			}
			found += int(bitIf(q.revents != 0, 1))
		}
		return found
	}
	return t.awaitEvents(deadline, mask, scan, func() { t.put(t.Args[0], child.Bytes(requests)) })
}

func (t *thread) selectCall() result { return t.selectWith(micros, 0) }

func (t *thread) pselect() result {
	if t.Args[5] == 0 {
		return t.selectWith(nanos, 0)
	}
	return t.selectWith(nanos, load[uint64](t, t.Args[5]))
}

// selected are the poll bits that put a descriptor into each of the three sets of select.
var selected = [3]uint32{pollIn | pollHup | pollErr, pollOut | pollErr, pollUrgent}

func (t *thread) selectWith(unit int64, mask uint64) result {
	n, deadline := t.selectRange(), t.after(t.Args[4], unit)
	storeTimeLeft := func() { storeOptional(t, t.Args[4], spanOf(deadline-t.host.now(), unit)) }
	t.epilogue = func(r result) result {
		if r == interrupts() { // a loop that repeats the call relies on it
			storeTimeLeft()
		}
		return r
	}
	var asked, found [3][]byte
	for i := range asked {
		if t.Args[1+i] != 0 {
			asked[i] = t.bytes(t.Args[1+i], (n+63)/64*8)
			found[i] = make([]byte, len(asked[i]))
		}
	}
	t.learnSelect(n, asked)
	return t.awaitEvents(deadline, mask, func() int { return t.process.scanSets(n, asked, found) }, func() {
		for i := range found {
			t.put(t.Args[1+i], found[i])
		}
		storeTimeLeft()
	})
}

// selectRange returns how many descriptors select looks at. Linux stops at the end of the process's table, so programs
// pass their limit of open files with sets of the usual size.
func (t *thread) selectRange() int {
	const setSize = 1024
	if t.int(0) <= setSize {
		return t.int(0)
	}
	return min(t.int(0), slices.Max(append(t.openDescriptors(), setSize-1))+1)
}

// scanSets returns how many bits it has set in found, or a negated error number.
func (p *process) scanSets(n int, asked, found [3][]byte) (total int) {
	for i := range asked {
		clear(found[i])
		for fd := range min(n, 8*len(asked[i])) {
			if asked[i][fd/8]>>(fd%8)&1 == 0 {
				continue
			}
			switch events := p.events(fd); {
			case events&pollInvalid != 0:
				return -int(syscall.EBADF)
			case events&selected[i] != 0:
				found[i][fd/8] |= 1 << (fd % 8)
				total++
			}
		}
	}
	return total
}
