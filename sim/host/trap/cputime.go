//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"slices"
	"syscall"
)

// A thread's processor time is the virtual time that has passed because it ran: its readings of clocks, and the rests after
// the slices that it has ended. So it does not advance during sleep, and a loop that waits for it to advance ends.

// accounts says whom the passing time is charged to.
type accounts struct {
	charged *thread
	since   int64
}

// beginAccounting lets the clocks of processor time in the clock page show those of a thread.
func (h *host) beginAccounting(t *thread) {
	h.charged, h.since = t, h.now()
	if !h.rules.NoProcessorTime {
		h.page.Offsets[clockThreadCPU], h.page.Offsets[clockProcessCPU] = t.used-h.since, t.process.used-h.since
	}
}

// account brings the processor time of the running thread up to date.
func (h *host) account() {
	if now := max(h.now(), h.restUntil); !h.rules.NoProcessorTime {
		h.charged.used += now - h.since
		h.charged.process.used += now - h.since
		h.since = now
	}
}

// processorClock reads a clock with a negative id, which names a process or a thread.
func (t *thread) processorClock(clock int) (used int64, exists bool) {
	const ofThread = 4
	h, id := t.host, ^(clock >> 3)
	h.account()
	if clock&ofThread != 0 {
		if o := h.threadByID(cmp.Or(id, t.id)); o != nil {
			return o.used, true
		}
	} else if i := slices.IndexFunc(h.processes, func(p *process) bool { return p.id == id || id == 0 && p == t.process }); i >= 0 {
		return h.processes[i].used, true
	}
	return 0, false
}

// chargeReading lets a call that reports processor time take as long as a reading of a clock.
func (t *thread) chargeReading() {
	if !t.host.rules.NoProcessorTime {
		t.reading(clockThreadCPU)
		t.host.account()
	}
}

func usageOf(used int64) syscall.Rusage { return syscall.Rusage{Utime: syscall.NsecToTimeval(used)} }

func (t *thread) getrusage() result {
	t.chargeReading()
	switch t.int(0) {
	case syscall.RUSAGE_SELF:
		return store(t, t.Args[1], usageOf(t.process.used))
	case syscall.RUSAGE_THREAD:
		return store(t, t.Args[1], usageOf(t.used))
	case syscall.RUSAGE_CHILDREN:
		return store(t, t.Args[1], usageOf(t.process.reaped))
	}
	return fail(syscall.EINVAL)
}

func (t *thread) times() result {
	const tick = 1e7
	t.chargeReading()
	storeOptional(t, t.Args[0], syscall.Tms{Utime: t.process.used / tick, Cutime: t.process.reaped / tick})
	return result(t.host.now() / tick)
}
