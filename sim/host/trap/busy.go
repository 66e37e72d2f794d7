//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/points"
)

// A thread is busy while it neither waits nor moves data. One that stays so is recorded. From then on its calls take time, so
// that its host is idle between them, and a run of minutes does not simulate millions of calls.
const (
	// busyLimit holds for a loop that begins after a fault, or lasts until SIGTERM. Any other may be a computation that ends.
	busyLimit, calmBusyLimit = int64(4 * time.Second), int64(30 * time.Second)
	// busyCallTime is the least that a call counts as. Those on real files let almost no virtual time pass.
	busyCallTime = int64(20 * time.Microsecond)
	busyPause    = int64(8 * time.Millisecond)
	busySamples  = 64
	// maxPolls is how many calls a computation may make that look for a change outside its thread.
	maxPolls = 100
	// maxBusyThreads bounds the records of one incarnation.
	maxBusyThreads = 8
)

// busyState is what a thread has done since it last waited or worked.
type busyState struct {
	since   int64 // on the monotonic clock
	calls   int64
	polls   int64 // of those
	prints  int64 // likewise
	rests   int64 // that it has caused
	timed   int64 // those of them that its readings of the clock have caused
	spent   int64 // the rests that it has caused, and the time for which it has yielded
	stopped int64 // when its current call began
	loop    *points.Loop
	record  *history.Guest // of its fact, while the loop may be a computation

	found   bool
	pausing bool // its current call has had its pause
	costly  bool // it has caused a rest since its last pause
}

func (b *busyState) load() int64 { return max(b.spent, b.calls*busyCallTime) }

// restsFor notes that the host rests because of the thread.
func (t *thread) restsFor(rest time.Duration) {
	t.busy.spent += int64(rest)
	t.busy.rests++
	t.busy.costly = true
}

// pausesBusy is called before a call returns, and reports whether the thread waits instead.
func (t *thread) pausesBusy(r result) bool {
	h, b := t.host, &t.busy
	switch {
	case h.booting || h.guest.step != nil:
		return false
	case b.pausing:
		b.pausing, b.stopped = false, h.mono
		return false
	case b.since == 0 || t.hasWaited() || t.hasTimedOut(r) || t.hasWorked(r):
		*b = busyState{since: h.mono, stopped: h.mono}
		return false
	}
	t.countYield()
	b.calls++
	b.stopped = h.mono
	t.followComputation()
	if !b.found && b.load() >= busyLimit/8 && !h.stopping { // a loop after SIGTERM is a hang
		t.sampleLoop()
		if b.costly || t.Number == syscall.SYS_SCHED_YIELD {
			h.findBusyThreads()
		}
	}
	pause := busyPause
	if b.costly { // as by hundreds of readings of the clock, which are not trapped
		pause, b.costly = int64(longestRest), false
	}
	// A call that the real kernel has yet to make cannot wait, and a signal's handler must not.
	b.pausing = t.isSlowed() && r != native && !t.signaled && !h.stopping && !t.Parked()
	if b.pausing {
		t.wait = wait{deadline: h.now() + pause, late: r}
	}
	return b.pausing
}

// followComputation keeps Computed and Timed of history.Guest up to date, because a thread can end without another call.
func (t *thread) followComputation() {
	switch t.Number {
	case syscall.SYS_CLOCK_GETTIME, syscall.SYS_GETTIMEOFDAY, abi.SysTime, syscall.SYS_TIMES, syscall.SYS_GETRUSAGE,
		syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MPROTECT, syscall.SYS_MADVISE, syscall.SYS_BRK,
		syscall.SYS_FUTEX: // for the interpreter lock
	case syscall.SYS_WRITE, syscall.SYS_WRITEV:
		t.busy.prints++
	default:
		t.busy.polls++
	}
	t.noteComputation()
}

func (t *thread) noteComputation() {
	b := &t.busy
	if b.record == nil {
		return
	}
	b.record.Timed = 2*b.timed > b.rests && max(b.polls, b.prints) <= maxPolls
	b.record.Computed = time.Duration(t.host.mono - b.since)
	if b.polls > maxPolls || t.host.stopping {
		b.record.Computed, b.record = 0, nil
	}
}

func (t *thread) isSlowed() bool { return t.busy.found && !t.host.rules.SpinningUnnoticed }

func (t *thread) countYield() {
	if b := &t.busy; b.since != 0 && t.Number == syscall.SYS_SCHED_YIELD {
		b.spent, b.stopped = b.spent+t.host.mono-b.stopped, t.host.mono
	}
}

// hasWaited reports whether the current call has ended a loop. A short wait for a lock has not, unless its host was idle.
func (t *thread) hasWaited() bool {
	h := t.host
	switch {
	case !t.hasBlocked || t.Number == syscall.SYS_SCHED_YIELD:
		return false
	case t.Number != syscall.SYS_FUTEX || h.mono-t.busy.stopped > 8*int64(longestRest):
		return true
	case t.busy.found: // another busy thread may hold the lock during its pause
		return h.quietAt >= t.busy.stopped
	}
	return h.idleAt >= t.busy.stopped
}

// hasTimedOut is false in Python, whose threads wait for the interpreter lock with a timeout.
func (t *thread) hasTimedOut(r result) bool {
	return t.hasBlocked && r == fail(syscall.ETIMEDOUT) && !strings.HasPrefix(path.Base(t.process.executable), "python")
}

// hasWorked reports whether the current call has moved data, changed a directory or started something. Printing is no work.
func (t *thread) hasWorked(r result) bool {
	switch t.Number {
	case syscall.SYS_WRITE, syscall.SYS_WRITEV:
		return r > 0 && !t.process.printsTo(t.int(0))
	case syscall.SYS_READ, syscall.SYS_READV, syscall.SYS_PREAD64, syscall.SYS_PREADV, syscall.SYS_PWRITE64, syscall.SYS_PWRITEV,
		syscall.SYS_RECVFROM, syscall.SYS_RECVMSG, syscall.SYS_SENDTO, syscall.SYS_SENDMSG, syscall.SYS_SENDFILE, syscall.SYS_SPLICE,
		syscall.SYS_GETDENTS64, syscall.SYS_IO_SUBMIT, syscall.SYS_CLONE, abi.SysFork, abi.SysVfork:
		return r > 0 || r == native
	case abi.SysMkdir, syscall.SYS_MKDIRAT, abi.SysUnlink, syscall.SYS_UNLINKAT, abi.SysRename, syscall.SYS_RENAMEAT:
		return r == 0
	}
	return false
}

func (p *process) printsTo(fd int) bool {
	d, isOpen := p.descriptors[fd]
	if !isOpen {
		return false
	}
	_, isOutput := d.file.(output)
	return isOutput || fd == syscall.Stderr
}

// noteIdle is called when no thread can go on.
func (h *host) noteIdle() {
	h.idleAt = h.mono
	if h.busyThreads == 0 || !slices.ContainsFunc(h.threads, func(t *thread) bool { return t.busy.pausing }) {
		h.quietAt = h.mono
	}
}

func (t *thread) sampleLoop() {
	if t.busy.loop == nil {
		t.busy.loop = points.NewLoop(t.process.executable, t.stopped(), t.shownName())
	}
	if t.busy.loop.Samples < busySamples {
		t.busy.loop.Sample(t.stopped())
	}
}

// findBusyThreads goes by the sum of the loads, because the threads of a host share one processor.
func (h *host) findBusyThreads() {
	var busy []*thread
	var sum, longest int64
	for _, t := range h.threads {
		t.countYield()
		if h.stopping && t.busy.found && !t.hasWaited() {
			t.noteComputation()
		}
		if b := &t.busy; !b.found && b.since != 0 && b.load() >= busyLimit/8 && !t.hasWaited() && t.name != vmThread {
			busy, sum, longest = append(busy, t), sum+b.load(), max(longest, b.load(), h.mono-b.since)
		}
	}
	length := min(sum, longest)
	if length < busyLimit || length < calmBusyLimit && !h.stopping && !slices.ContainsFunc(busy, (*thread).followsFault) {
		return
	}
	for _, t := range busy {
		if t.busy.load() < sum/int64(4*len(busy)) { // it has only happened to end some slices
			continue
		}
		t.busy.found = true
		h.busyThreads++
		if h.busyThreads <= maxBusyThreads {
			t.recordBusy()
		}
	}
}

func (t *thread) busySince() clock.Instant {
	return t.host.guest.kernel.Now().Add(time.Duration(t.busy.since - t.host.mono))
}

// followsFault reports whether a fault had begun when the thread became busy.
func (t *thread) followsFault() bool {
	log, since := t.host.guest.config.Machine.Record.Log, t.busySince()
	for i := 0; log != nil && i < len(log.Facts) && log.Facts[i].At <= since; i++ {
		if log.Facts[i].Kind == history.FaultOn {
			return true
		}
	}
	return false
}

func (t *thread) recordBusy() {
	t.sampleLoop()
	g, loop := t.host.guest, t.busy.loop
	group := &history.Group{Count: 1, Thread: loop.Thread, Stack: loop.Stack}
	if log := g.config.Machine.Record.Log; log != nil {
		t.busy.record = &history.Guest{Group: group, Since: t.busySince()}
		log.Fact(history.Fact{Kind: history.Spinning, At: g.kernel.Now(), Client: g.Number(), Guest: t.busy.record})
		t.noteComputation()
	}
	if g.sites != nil {
		g.sites.Failed(loop.Stack)
	}
}
