//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/simclock"
)

// minUptime is the least that a monotonic clock shows at the start of a run. Programs take a value near 0 for "never".
const minUptime = int64(1000 * time.Second)

// clockLead is how far readings may take a program's clock ahead of the host's before it has to wait.
const clockLead = int64(time.Millisecond)

// Clock ids.
const (
	clockRealtime       = 0
	clockMonotonic      = 1
	clockProcessCPU     = 2
	clockThreadCPU      = 3
	clockRealtimeCoarse = 5
	clockTAI            = 11

	absoluteTime = 1 // TIMER_ABSTIME
)

// now is the monotonic clock as the programs see it. Invariant: mono <= now.
func (h *host) now() int64 { return h.page.Now }

func (h *host) wallClock() time.Time { return time.Unix(0, h.now()+h.offset(clockRealtime)).UTC() }

// A reading of a clock takes 1 to 2 microseconds. It varies because programs calibrate loops until two readings are far enough apart.
const readingStep, readingJitter = 1000, 1023

func (h *host) startClock() {
	traits := h.guest.config.Machine.Traits
	h.date, h.uptime = h.guest.config.Date.Add(traits.Skew), minUptime+int64(traits.Uptime)
	if h.container() != nil { // containers may rely on sharing one kernel's clock
		h.uptime = minUptime + int64(traits.Skew)
	}
	h.readClock()
	h.started = h.mono
	h.page.Offsets[clockProcessCPU], h.page.Offsets[clockThreadCPU] = -h.started, -h.started
	h.page.Step = readingStep
	if !h.rules.NoClockJitter {
		h.page.Jitter = readingJitter
	}
}

// readClock brings the clock page up to date.
func (h *host) readClock() {
	now := h.bootClock()
	if !h.booting {
		now = h.clock.Now()
	}
	h.mono = h.uptime + int64(now.Mono)
	h.page.Now, h.page.Limit = max(h.page.Now, h.mono), h.mono+clockLead
	wall := h.date.UnixNano() + int64(now.Wall-simclock.Start) - h.mono
	h.page.Offsets[clockRealtime], h.page.Offsets[clockRealtimeCoarse] = wall, wall
}

func (h *host) wakeAt(mono int64) {
	if mono == never {
		h.clock.Set(clock.Never)
	} else {
		h.clock.Set(clock.Instant(max(mono, h.mono) - h.uptime))
	}
}

// offset is how far a clock is ahead of the monotonic one. Those of processor time are the running thread's and its process's.
func (h *host) offset(id int) int64 {
	switch {
	case id < 0:
		id = clockProcessCPU
	case id == clockTAI:
		id = clockRealtime
	case id >= len(h.page.Offsets):
		id = clockMonotonic
	}
	return h.page.Offsets[id]
}

// reading is a trapped reading of a clock. One that is trapped because the clock is too far ahead ends the slice.
func (t *thread) reading(id int) int64 {
	h := t.host
	now := h.page.Read()
	if now > h.page.Limit {
		h.calls = sliceCalls
		t.busy.timed++
	}
	return now + h.offset(id)
}

func (t *thread) clockGettime() result {
	id := t.int(0)
	now := t.reading(id)
	if id < 0 {
		used, exists := t.processorClock(id)
		if now = used; !exists {
			return fail(syscall.EINVAL)
		}
	}
	return store(t, t.Args[1], syscall.NsecToTimespec(now))
}

func (t *thread) clockGetres() result { return storeOptional(t, t.Args[1], syscall.Timespec{Nsec: 1}) }

func (t *thread) gettimeofday() result {
	storeOptional(t, t.Args[1], int64(0))
	return storeOptional(t, t.Args[0], syscall.NsecToTimeval(t.reading(clockRealtime)))
}

func (t *thread) time() result {
	seconds := t.reading(clockRealtime) / 1e9
	storeOptional(t, t.Args[0], seconds)
	return result(seconds)
}

// span is a struct timespec or a struct timeval.
type span struct{ seconds, fraction int64 }

// The units of a span's fraction.
const nanos, micros = 1, 1000

// nanoseconds saturates after a century, so that sums do not overflow.
func (s span) nanoseconds(unit int64) int64 { return min(s.seconds, 4e9)*1e9 + s.fraction*unit }

func spanOf(nanoseconds, unit int64) span {
	nanoseconds = max(nanoseconds, 0)
	return span{nanoseconds / 1e9, nanoseconds % 1e9 / unit}
}

// after returns the deadline of the timeout at an address, which may be null.
func (t *thread) after(address uint64, unit int64) int64 {
	if address == 0 {
		return never
	}
	return t.host.now() + load[span](t, address).nanoseconds(unit)
}

// until is after for an absolute time of a clock. A later step of that clock does not move the deadline.
func (t *thread) until(address uint64, id int) int64 {
	if address == 0 {
		return never
	}
	return load[span](t, address).nanoseconds(nanos) - t.host.offset(id)
}

func (t *thread) afterMillis(ms int) int64 {
	if ms < 0 {
		return never
	}
	return t.host.now() + int64(ms)*1e6
}

// Go's runtime polls with sleeps of up to 20 microseconds while a thread is in a system call, which would be nearly half of
// a server's traps. Any sleep may last longer than it is asked to. C's library calls clock_nanosleep, and is not affected.
const pollingSleep, pollingPause = int64(20 * time.Microsecond), int64(time.Millisecond)

func (t *thread) nanosleep() result {
	if t.refusesNull(t.Args[0]) {
		return fail(syscall.EFAULT)
	}
	deadline, now := t.after(t.Args[0], nanos), t.host.now()
	if t.host.guest.branch != nil && now < deadline && deadline <= now+pollingSleep { // a plan that does not branch may be a stored one
		deadline = now + pollingPause
	}
	return t.sleep(t.dozeUntil(deadline), t.Args[1])
}

func (t *thread) clockNanosleep() result {
	if t.refusesNull(t.Args[2]) {
		return fail(syscall.EFAULT)
	}
	if t.has(1, absoluteTime) {
		return t.sleep(t.until(t.Args[2], t.int(0)), 0)
	}
	return t.sleep(t.after(t.Args[2], nanos), t.Args[3])
}

// sleep stores the time that is left at an address if a signal interrupts it.
func (t *thread) sleep(deadline int64, left uint64) result {
	if deadline <= t.host.now() {
		return t.yield()
	}
	return t.block(wait{deadline: deadline, interrupted: func() result {
		storeOptional(t, left, spanOf(deadline-t.host.now(), nanos))
		return interrupts()
	}})
}

// timer is an interval timer: that of alarm and setitimer, or a timerfd.
type timer struct {
	next, interval int64 // next is 0 unless it is armed
	expire         func(times uint64)
}

// setting is a struct itimerspec or a struct itimerval.
type setting struct{ interval, value span }

func (h *host) setting(x *timer, unit int64) setting {
	if x.next == 0 {
		return setting{}
	}
	return setting{spanOf(x.interval, unit), spanOf(max(x.next-h.now(), micros), unit)}
}

// arm sets a timer whose value counts from an instant of the monotonic clock, or with a value of 0 disarms it.
func (h *host) arm(x *timer, to setting, unit, from int64) {
	h.timers = slices.DeleteFunc(h.timers, func(o *timer) bool { return o == x })
	x.next, x.interval = 0, to.interval.nanoseconds(unit)
	if to.value != (span{}) {
		x.next = max(from+to.value.nanoseconds(unit), h.mono+1)
		h.timers = append(h.timers, x)
	}
}

func (h *host) nextTimer() int64 {
	next := int64(never)
	for _, x := range h.timers {
		next = min(next, x.next)
	}
	return next
}

func (h *host) fireTimers() {
	for _, x := range slices.Clone(h.timers) {
		switch {
		case x.next == 0 || x.next > h.mono:
		case x.interval == 0:
			h.arm(x, setting{}, nanos, 0)
			x.expire(1)
		default:
			times := 1 + (h.mono-x.next)/x.interval
			x.next += times * x.interval
			x.expire(uint64(times))
		}
	}
}

func (t *thread) alarm() result {
	h, x := t.host, &t.process.alarm
	left := h.setting(x, nanos).value
	h.arm(x, setting{value: span{seconds: int64(t.int(0))}}, nanos, h.now())
	return result(left.seconds + min(left.fraction, 1))
}

// The timers of processor time, which profilers use, never expire.
const realTimer = 0

func (t *thread) setitimer() result {
	h, x := t.host, &t.process.alarm
	if t.int(0) != realTimer {
		return storeOptional(t, t.Args[2], setting{})
	}
	var to setting
	if t.Args[1] != 0 {
		to = load[setting](t, t.Args[1])
	}
	storeOptional(t, t.Args[2], h.setting(x, micros))
	h.arm(x, to, micros, h.now())
	return 0
}

func (t *thread) getitimer() result {
	if t.int(0) != realTimer {
		return store(t, t.Args[1], setting{})
	}
	return store(t, t.Args[1], t.host.setting(&t.process.alarm, micros))
}
