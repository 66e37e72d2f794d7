//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// The real kernel keeps handlers, masks and pending signals, and runs handlers. The simulation decides who gets a signal and
// when: it makes the signal pending while the thread is stopped, and ends the thread's call.

// Signals whose default action does not end a process.
var (
	harmless = []syscall.Signal{syscall.SIGCHLD, syscall.SIGURG, syscall.SIGWINCH, syscall.SIGCONT}
	stopping = []syscall.Signal{syscall.SIGSTOP, syscall.SIGTSTP, syscall.SIGTTIN, syscall.SIGTTOU}
)

const (
	maxSignal = 64
	// glibc's own signals, for pthread_cancel and for setuid and its kin.
	cancelSignal, setIDSignal = 32, 33
)

type siginfo = child.SignalInfo

func (h *host) sentBy(id int, s syscall.Signal, code int32) siginfo {
	return siginfo{Signal: int32(s), Code: code, Sender: int32(id), User: h.user().uid}
}

// signal sends a signal from the kernel.
func (p *process) signal(s syscall.Signal) {
	p.queue(siginfo{Signal: int32(s), Code: child.FromKernel})
}

// signal sends the thread a signal that its own call has raised.
func (t *thread) signal(s syscall.Signal) { t.queue(t.host.sentBy(t.process.id, s, child.FromKill)) }

// queue sends a signal to the first thread that does not block it.
func (p *process) queue(info siginfo) {
	threads := p.threads()
	if len(threads) == 0 || p.holdsBack(info, p.queue) {
		return
	}
	var first child.Signals
	for i, t := range threads {
		state := t.Signals()
		if !state.Blocked.Has(syscall.Signal(info.Signal)) {
			t.deliver(info, state)
			return
		}
		if i == 0 {
			first = state
		}
	}
	threads[0].makePending(info, true, first)
	p.signalPending()
}

// queue sends a signal to this thread.
func (t *thread) queue(info siginfo) {
	if t.process.holdsBack(info, t.queue) {
		return
	}
	if state := t.Signals(); state.Blocked.Has(syscall.Signal(info.Signal)) {
		t.makePending(info, false, state)
		t.process.signalPending()
	} else {
		t.deliver(info, state)
	}
}

// makePending leaves the real sender in glibc's own signals, whose code must be right even without ptrace: see checksSender.
func (t *thread) makePending(info siginfo, toProcess bool, state child.Signals) {
	s := syscall.Signal(info.Signal)
	switch real := t.host.rules.RealSignals || info.Code == child.FromTkill && (s == cancelSignal || s == setIDSignal); {
	case !real:
		t.Queue(info, toProcess, state)
	case toProcess:
		t.SignalProcess(s)
	default:
		t.Signal(s)
	}
}

func (p *process) signalPending() {
	p.signals++
	p.host.changed()
}

// deliver is for a thread that does not block the signal.
func (t *thread) deliver(info siginfo, state child.Signals) {
	switch s := syscall.Signal(info.Signal); {
	case state.Caught.Has(s):
		t.makePending(info, false, state)
		t.signaled = true
		t.host.changed()
	case state.Ignored.Has(s) || slices.Contains(harmless, s):
	case slices.Contains(stopping, s):
		t.process.stop(s)
	default:
		t.process.terminate(Exit{Signal: s})
	}
}

// send is the part that all calls which send a signal share. To is nil if there is no such process or thread.
func (t *thread) send(info siginfo, to []func(siginfo)) result {
	switch s := syscall.Signal(info.Signal); {
	case s < 0 || s > maxSignal:
		return fail(syscall.EINVAL)
	case len(to) == 0:
		return fail(syscall.ESRCH)
	case slices.Contains(stopping, s) && t.host.rules.RealSignals:
		return t.refuse("a signal that stops a process", syscall.EPERM)
	}
	for i := 0; info.Signal != 0 && i < len(to) && t.host.alive(); i++ {
		t.host.noteSignalSent(t.process)
		to[i](info)
	}
	return 0
}

// signalIn returns the signal of an argument, as the caller sends it.
func (t *thread) signalIn(i int, code int32) siginfo {
	return t.host.sentBy(t.process.id, syscall.Signal(t.int(i)), code)
}

func (t *thread) kill() result {
	var to []func(siginfo)
	for _, p := range t.host.processes {
		if id := t.int(0); p.matches(id, t.process) && (id != -1 || p != t.process) {
			to = append(to, p.queue)
		}
	}
	if t.int(0) == 1 && t.host.init != nil {
		to = append(to, t.host.first.queue)
	}
	return t.send(t.signalIn(1, child.FromKill), to)
}

// matches reports whether an id, as kill and wait4 take it, selects the process.
func (p *process) matches(id int, caller *process) bool {
	return id == p.id || id == -1 || id == -p.group || id == 0 && p.group == caller.group
}

func (t *thread) tgkill() result { return t.sendToThread(t.int(1), t.signalIn(2, child.FromTkill)) }
func (t *thread) tkill() result  { return t.sendToThread(t.int(0), t.signalIn(1, child.FromTkill)) }

func (t *thread) sendToThread(id int, info siginfo) result {
	if s := syscall.Signal(info.Signal); s == t.process.dumpSignal && id == t.id && s != 0 {
		t.process.dumpSignal = 0
		return 0 // the handler that printed the stacks raises the signal again, to die of it
	}
	if to := t.host.threadByID(id); to != nil {
		if to.postponesPreemption(t, info) {
			return 0
		}
		return t.send(info, []func(siginfo){to.queue})
	}
	return t.send(info, nil)
}

func (h *host) threadByID(id int) *thread {
	if i := slices.IndexFunc(h.threads, func(o *thread) bool { return o.id == id }); i >= 0 {
		return h.threads[i]
	}
	return nil
}

func (t *thread) sigqueueinfo() result {
	return t.withOwnInfo(0, func(info siginfo) result {
		var to []func(siginfo)
		for _, p := range t.host.processes {
			if p.id == t.int(0) {
				to = append(to, p.queue)
			}
		}
		return t.send(info, to)
	})
}

func (t *thread) tgsigqueueinfo() result {
	return t.withOwnInfo(1, func(info siginfo) result { return t.sendToThread(t.int(1), info) })
}

// withOwnInfo reads the arguments from i on: the receiver, the signal and the information.
func (t *thread) withOwnInfo(i int, send func(siginfo) result) result {
	info := load[siginfo](t, t.Args[i+2])
	if info.Signal = int32(t.int(i + 1)); t.faulted || info.Reserved() && t.int(i) != t.id {
		return fail(syscall.EPERM)
	}
	return send(info)
}

// checksSender reports whether a call of getpid comes from the handler for one of glibc's own signals, and returns the real
// sender of the signal. These handlers ignore a signal unless its sender equals the result. They call getpid first, so the
// registers still have their arguments.
func (t *thread) checksSender() (sender int32, asks bool) {
	if t.int(0) != cancelSignal && t.int(0) != setIDSignal {
		return 0, false
	}
	info, ok := tape.Load[siginfo](t.Thread, t.Args[1])
	return info.Sender, ok && int(info.Signal) == t.int(0) && info.Code == child.FromTkill
}

func (t *thread) pause() result { return t.block(wait{deadline: never, interrupted: interrupts}) }

// whenPending returns an attempt that lets the real kernel make the call once a signal is pending that ends it at once.
func (t *thread) whenPending(ends func(child.Signals) child.SignalSet) func() result {
	seen := -1
	return func() result {
		if seen == t.process.signals {
			return blocked
		}
		seen = t.process.signals
		if state := t.Signals(); state.Pending&ends(state) != 0 {
			return native
		}
		return blocked
	}
}

// whenUnmasked is whenPending for a call that replaces the thread's mask by the one at an address.
func (t *thread) whenUnmasked(address uint64) func() result {
	if address == 0 {
		return func() result { return blocked }
	}
	mask := load[child.SignalSet](t, address)
	return t.whenPending(func(state child.Signals) child.SignalSet {
		ignored := state.Ignored
		for _, s := range harmless {
			ignored |= 1 << (s - 1)
		}
		return (state.Caught | ^ignored) &^ mask
	})
}

func (t *thread) sigsuspend() result {
	return t.retry(wait{attempt: t.whenUnmasked(t.Args[0]), deadline: never, interrupted: interrupts})
}

func (t *thread) sigtimedwait() result {
	set := load[child.SignalSet](t, t.Args[0])
	attempt := t.whenPending(func(child.Signals) child.SignalSet { return set })
	return t.retry(wait{attempt: attempt, deadline: t.after(t.Args[2], nanos), late: fail(syscall.EAGAIN), interrupted: interrupts})
}
