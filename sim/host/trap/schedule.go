//go:build linux && (amd64 || arm64)

package trap

import (
	"errors"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// Computation takes no virtual time, but system calls do: after a slice of them the whole host rests. So a loop that polls
// lets time pass. The rest doubles while the host is never idle, which bounds the real cost of such a loop.
const (
	sliceCalls     = 500
	sliceHostCalls = 50_000    // on the host's files, of which a runtime makes thousands when it starts
	freeReads      = 1_000_000 // of real files; then they count as such calls, so that a loop of them lets time pass
	yieldCalls     = 25        // what sched_yield counts as
	shortestRest   = time.Millisecond
	longestRest    = 128 * time.Millisecond
	slicesPerStep  = 16
)

// scheduler is the state of the choice of threads.
type scheduler struct {
	draws      uint64
	preempt    uint64 // a thread gives way after one in so many calls; 0: only when it blocks
	calmUntil  uint64 // no draw after the latest and up to this one makes it give way
	calls      int    // in this slice
	hostCalls  int
	realReads  int   // since the host was last idle
	slices     int   // since the host was last idle
	restUntil  int64 // on the monotonic clock
	yields     bool  // the running thread has asked to give way
	runnable   []*thread
	spinners   []*thread       // those that were parked, and after which no other thread has run
	loaded     map[string]bool // the real files that it has opened
	collector  collector
	forecaster forecaster
	accounts

	// idleAt is when no thread could last go on, and quietAt when that was not for the pause of a busy one.
	idleAt, quietAt int64
	busyThreads     int // how many have been found
}

// loads notes that a real file is opened. A host that opens one for the first time is loading a program, not polling, so its rests
// begin anew. RabbitMQ makes some hundred calls for each of its modules, and would take minutes of virtual time to start.
func (h *host) loads(name string) {
	if h.loaded[name] || h.rules.LoadingCountsAsPolling {
		return
	}
	if h.loaded == nil {
		h.loaded = map[string]bool{}
	}
	h.loaded[name], h.slices = true, 0
}

// draw returns the next seeded choice among n.
func (h *host) draw(n uint64) uint64 {
	h.draws++
	return h.drawNumber(h.draws, n)
}

func (h *host) drawNumber(number, n uint64) uint64 { return h.key.Of("threads").Int(number).Below(n) }

// changed notes that a waiting thread may be able to go on.
func (h *host) changed() {
	if h.changes++; !h.running && h.alive() {
		h.wakeAt(h.mono)
	}
}

// run lets threads run until none can at this instant. It is called by the host's alarm.
func (h *host) run() {
	if h.paused || !h.alive() {
		return
	}
	h.running = true
	h.readClock()
	h.fireTimers()
	for ; len(h.errands) > 0; h.errands = h.errands[1:] {
		h.errands[0]()
	}
	h.runThreads()
	h.finishBoot()
	h.reportInstructions()
	if h.running = false; h.alive() {
		h.wakeAt(h.nextDeadline())
	} else if h.exit != nil {
		h.guest.ended(*h.exit, h.stopping)
	}
}

// runThreads returns when no thread can go on, or the host rests.
func (h *host) runThreads() {
	for h.alive() && h.restUntil <= h.mono {
		t, r := h.pick()
		if t == nil {
			h.calls, h.hostCalls, h.realReads, h.slices = 0, 0, 0, 0
			h.collector = collector{}
			h.noteIdle()
			return
		}
		h.beginAccounting(t)
		h.turn(t, r)
		t.checkCaughtUp()
		h.account()
		h.wakeSpinners(t)
		h.restAfterCollecting(t)
	}
}

func (h *host) nextDeadline() int64 {
	if h.restUntil > h.mono {
		return h.restUntil
	}
	next := h.nextTimer()
	for _, t := range h.threads {
		if !t.process.stopped {
			next = min(next, t.wait.deadline)
		}
	}
	return next
}

// pick chooses a thread that can go on, and completes its call.
func (h *host) pick() (*thread, result) {
	h.runnable = h.runnable[:0]
	for _, t := range h.threads {
		if t.mayGoOn() {
			h.runnable = append(h.runnable, t)
		}
	}
	for len(h.runnable) > 0 && h.alive() {
		i := int(h.draw(uint64(len(h.runnable))))
		t, changes := h.runnable[i], h.changes
		h.caller = t
		if r := t.complete(); r != blocked {
			return t, r
		}
		if h.changes != changes { // a partial write has made others runnable
			return h.pick()
		}
		h.runnable = slices.Delete(h.runnable, i, i+1)
	}
	return nil, 0
}

func (t *thread) mayGoOn() bool {
	w, h := &t.wait, t.host
	if t.process.stopped {
		return false
	}
	return w.deadline <= h.mono || w.attempt != nil && w.seen != h.changes || t.signaled && w.interrupted != nil
}

// complete returns the result of the call that the thread waits in, or blocked.
func (t *thread) complete() result {
	if w := &t.wait; w.attempt != nil {
		w.seen = t.host.changes
		if r := w.attempt(); r != blocked { // which may have replaced the wait
			return r
		}
	}
	switch w := &t.wait; {
	case w.deadline <= t.host.mono:
		return w.late
	case t.signaled && w.interrupted != nil:
		return w.interrupted()
	}
	return blocked
}

// turn runs a thread until it blocks, ends or gives way.
func (h *host) turn(t *thread, r result) {
	for r != blocked && r != gone && !t.process.ended && h.alive() {
		if t.process.stopped && r != again { // by its own call
			t.wait = done(r)
			return
		}
		if t.owesCPU {
			t.payForRead(r)
			return
		}
		if r != again && h.guest.config.Delays != nil && !t.busy.pausing && t.wakesLate(r) {
			return
		}
		if r != again && t.pausesBusy(r) {
			return
		}
		if r != again && !h.release(t, r) || !t.observe() {
			return
		}
		t.wait = wait{deadline: never}
		t.noteProgress()
		c := t.row()
		t.endBootBefore(c)
		t.cost, t.onVolume = t.costOf(c), false
		if r = c.handle(t); t.onVolume && r != blocked && r != gone && r != again {
			t.wait = wait{deadline: h.now() + h.volumeLatency(), late: r}
			return
		}
		if r != blocked && r != gone && r != again && !c.has(takesNoTime) && h.givesWay(c, t.cost, r) {
			t.wait = done(r)
			return
		}
	}
}

// release ends a thread's call, and reports whether the thread has stopped in the next.
func (h *host) release(t *thread, r result) bool {
	if t.epilogue != nil {
		r, t.epilogue = t.epilogue(r), nil
	}
	if t.faulted {
		r = fail(syscall.EFAULT)
	}
	h.trace(t, r)
	t.endWait(h.guest.kernel.Now())
	t.faulted, t.signaled, t.hasBlocked = false, false, false
	if r == native {
		return h.survived(t, t.Continue())
	}
	t.forecast()
	return h.survived(t, t.Return(int64(r)))
}

// survived deals with the error of letting a thread run, and reports whether there was none.
func (h *host) survived(t *thread, err error) bool {
	switch {
	case errors.Is(err, child.ErrDied):
		t.process.terminate(Exit{Signal: t.Process.FatalSignal()})
	case err != nil:
		h.abandon(t, err)
	}
	return err == nil
}

// givesWay accounts for a completed call, and reports whether the scheduler is to choose again. Calls on the host's files
// draw nothing, so a seed keeps its schedule when a cache there is added or removed.
func (h *host) givesWay(c *call, cost cost, r result) bool {
	if cost == realRead && h.realReads < freeReads {
		h.realReads++
		return false
	}
	h.guest.calls++
	onHost := cost != ordinary || c.has(takesPath) && r == fail(syscall.ENOENT)
	if onHost {
		h.hostCalls++
	} else {
		h.calls++
	}
	yields := h.yields
	h.yields = false
	if h.calls < sliceCalls && h.hostCalls < sliceHostCalls {
		return yields || !onHost && c.has(switches) && h.preempt != 0 && h.draw(h.preempt) == 0
	}
	rest := min(shortestRest<<min(h.slices/slicesPerStep, 16), longestRest)
	h.charged.restsFor(rest)
	h.calls, h.hostCalls, h.slices, h.restUntil = 0, 0, h.slices+1, max(h.mono+int64(rest), h.now())
	return true
}

func (t *thread) schedYield() result {
	if t.Parked() {
		return t.park()
	}
	t.spin.yields++
	if t.spin.yields > freeYields && !t.host.rules.SpinnersKeepRunning {
		return t.backOff()
	}
	return t.yield()
}

// yield makes the thread give way after its call.
func (t *thread) yield() result {
	t.host.calls += yieldCalls
	t.host.yields = true
	return 0
}
