//go:build linux && (amd64 || arm64)

package trap

import (
	"errors"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// A thread that spins is parked by package child. It then waits as if the kernel had preempted it: until another thread has
// run, since nothing else can end its loop, and for a pause. The pause doubles while it spins on, because parking is slow.
const (
	shortestSpinPause = int64(20 * time.Microsecond)
	longestSpinPause  = int64(16 * time.Millisecond)
)

// A thread that only calls sched_yield is polling. After a few such calls each one sleeps, a step longer than the one before.
const (
	freeYields        = 10
	yieldPauseStep    = int64(2 * time.Microsecond)
	longestYieldPause = int64(4 * time.Millisecond)
)

type spinState struct {
	pause  int64 // the latest; 0 if it has made a call of its own since
	until  int64 // when that ends
	yields int64 // its calls of sched_yield since any other call
	// preempted says that Go's runtime has sent it a signal to preempt its goroutine, which it gets when it is next parked.
	preempted bool
}

// backOff lets time pass for a polling thread alone. If it stayed runnable, its host would never be idle, and the growing rests
// would slow down the threads that work: WiredTiger yields a thousand times before each wait.
func (t *thread) backOff() result {
	return t.block(wait{deadline: t.host.now() + min(t.spin.yields*yieldPauseStep, longestYieldPause)})
}

func (t *thread) park() result {
	h := t.host
	t.spin.pause = min(max(2*t.spin.pause, shortestSpinPause), longestSpinPause)
	if t.isSlowed() {
		t.spin.pause = int64(longestRest)
	}
	t.spin.until = h.now() + t.spin.pause
	if !slices.Contains(h.spinners, t) {
		h.spinners = append(h.spinners, t)
	}
	if t.spin.preempted {
		t.spin.preempted = false
		t.queue(t.host.sentBy(t.process.id, syscall.SIGURG, child.FromTkill))
	}
	return t.block(wait{deadline: never, interrupted: interrupts})
}

// postponesPreemption keeps back the signal with which Go's runtime preempts a goroutine, and reports whether it has. Only a
// parked thread needs it: in a system call the goroutine gives way anyway. The runtime sends no further one meanwhile, so
// programs that never spin do not pay for signals.
func (t *thread) postponesPreemption(sender *thread, info siginfo) bool {
	if syscall.Signal(info.Signal) != syscall.SIGURG || sender == t || sender.process != t.process || t.Parked() || t.host.rules.OnlyCyclesAreParked {
		return false
	}
	t.spin.preempted = isGoProgram(t.Executable())
	return t.spin.preempted
}

// wakeSpinners is called when a thread has had a turn.
func (h *host) wakeSpinners(ran *thread) {
	h.spinners = slices.DeleteFunc(h.spinners, func(t *thread) bool {
		if t != ran && t.Parked() {
			t.wait.deadline = t.spin.until
		}
		return t != ran
	})
}

// noteProgress is called when a thread has stopped in a call. The first one after spinning gives way: it may release the lock
// that another thread has waited for meanwhile, which the loop would take again at once.
func (t *thread) noteProgress() {
	if t.Number != syscall.SYS_SCHED_YIELD {
		t.spin.yields = 0
	}
	if t.spin.pause != 0 && !t.Parked() {
		t.spin.pause, t.host.yields = 0, true
	}
}

// abortSpinning leaves the run undecided because of a loop that could not be preempted, and says where that is.
func (t *thread) abortSpinning(err error) {
	g := t.host.guest
	limit := g.limit(history.Unsupported,
		"has a thread that ran for "+t.host.group.Patience().String()+" of processor time without a system call, and no other thread can run meanwhile",
		"let the loop in "+t.describe()+" sleep, yield or wait")
	var spin *child.SpinError
	if errors.As(err, &spin) && len(spin.Stack) > 0 {
		var names []string
		for _, p := range spin.Stack {
			site := history.Site{Function: p.Function, File: p.File, Line: p.Line}
			if strings.HasPrefix(p.Function, "runtime.") {
				site.Origin = history.InStandard
			}
			limit.Stack, names = append(limit.Stack, site), append(names, site.Name())
		}
		limit.Remedy += " (its stack, innermost first: " + strings.Join(names, ", ") + ")"
	}
	g.config.Abort(limit)
}
