//go:build linux && (amd64 || arm64)

package trap

import (
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// posixTimer is a timer of timer_create. One on a clock of processor time, as profilers use, never expires.
type posixTimer struct {
	timer
	process   *process
	id, clock int
	event     sigevent
	overruns  uint64 // the expirations that its latest signal stands for, less one
}

// sigevent is the beginning of struct sigevent.
type sigevent struct {
	value                  uint64
	signal, notify, thread int32
}

const notifyNobody, notifyByThread, notifyThread = 1, 2, 4

// posixTimers are those of a process. A child inherits none, and execve deletes them.
type posixTimers struct {
	timers      []*posixTimer
	nextTimerID int
	lastExpired map[int32]*posixTimer // by signal
}

func countsProcessorTime(clock int) bool {
	return clock < 0 || clock == clockProcessCPU || clock == clockThreadCPU
}

func (t *thread) timerCreate() result {
	const clockBoottime, mostTimers = 7, 1 << 14
	p := t.process
	x := &posixTimer{process: p, id: p.nextTimerID, clock: t.int(0), event: sigevent{value: uint64(p.nextTimerID), signal: int32(syscall.SIGALRM)}}
	if t.Args[1] != 0 {
		x.event = load[sigevent](t, t.Args[1])
	}
	switch e := x.event; {
	case t.faulted, !countsProcessorTime(x.clock) && !slices.Contains([]int{clockRealtime, clockMonotonic, clockBoottime, clockTAI}, x.clock),
		e.notify < 0 || e.notify > notifyByThread && e.notify != notifyThread,
		e.notify != notifyNobody && (e.signal <= 0 || e.signal > maxSignal),
		e.notify == notifyThread && x.receiver() == nil:
		return fail(syscall.EINVAL)
	case len(p.timers) >= mostTimers:
		return fail(syscall.EAGAIN)
	}
	x.expire = x.signal
	p.timers, p.nextTimerID = append(p.timers, x), x.id+1
	return store(t, t.Args[2], int32(x.id))
}

// receiver returns the thread that the timer signals, or any one if it signals the process. It is nil if that has ended.
func (x *posixTimer) receiver() *thread {
	for _, t := range x.process.threads() {
		if x.event.notify != notifyThread || t.id == int(x.event.thread) {
			return t
		}
	}
	return nil
}

// signal counts an overrun instead if the timer's previous signal is still pending. Signals are taken in order, so that is
// certain if one is pending and no other timer has sent it since.
func (x *posixTimer) signal(times uint64) {
	p, e, t := x.process, x.event, x.receiver()
	if t == nil || e.notify == notifyNobody || countsProcessorTime(x.clock) {
		return
	}
	if p.lastExpired[e.signal] == x && (p.stopped || t.Signals().Pending.Has(syscall.Signal(e.signal))) {
		x.overruns += times
		return
	}
	if p.lastExpired == nil {
		p.lastExpired = map[int32]*posixTimer{}
	}
	p.lastExpired[e.signal], x.overruns = x, times-1
	info := siginfo{Signal: e.signal, Code: child.FromTimer, Sender: int32(x.id), User: uint32(min(x.overruns, math.MaxInt32)), Value: e.value}
	if e.notify == notifyThread {
		t.queue(info)
	} else {
		p.queue(info)
	}
}

// onTimer makes the handler of a call whose first argument is a timer.
func onTimer(handle func(*thread, *posixTimer) result) handler {
	return func(t *thread) result {
		i := slices.IndexFunc(t.process.timers, func(x *posixTimer) bool { return x.id == t.int(0) })
		if i < 0 {
			return fail(syscall.EINVAL)
		}
		return handle(t, t.process.timers[i])
	}
}

func (s span) valid() bool { return s.seconds >= 0 && 0 <= s.fraction && s.fraction < 1e9 }

func (t *thread) timerSettime(x *posixTimer) result {
	h, to := t.host, load[setting](t, t.Args[2])
	if t.faulted || !to.value.valid() || !to.interval.valid() {
		return fail(syscall.EINVAL)
	}
	storeOptional(t, t.Args[3], h.setting(&x.timer, nanos))
	from := h.now()
	if t.has(1, absoluteTime) {
		from = -h.offset(x.clock)
	}
	h.arm(&x.timer, to, nanos, from)
	x.overruns = 0
	return 0
}

func (t *thread) timerGettime(x *posixTimer) result {
	return store(t, t.Args[1], t.host.setting(&x.timer, nanos))
}

func (t *thread) timerGetoverrun(x *posixTimer) result { return result(min(x.overruns, math.MaxInt32)) }

func (t *thread) timerDelete(x *posixTimer) result {
	t.host.arm(&x.timer, setting{}, nanos, 0)
	t.process.timers = slices.DeleteFunc(t.process.timers, func(o *posixTimer) bool { return o == x })
	return 0
}

func (p *process) deleteTimers() {
	for _, x := range p.timers {
		p.host.arm(&x.timer, setting{}, nanos, 0)
	}
	p.posixTimers = posixTimers{}
}
