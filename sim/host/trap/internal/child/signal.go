//go:build linux && (amd64 || arm64)

package child

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

// SignalSet has bit n-1 for signal n.
type SignalSet uint64

// Has reports whether the signal is in the set.
func (s SignalSet) Has(signal syscall.Signal) bool { return s>>(signal-1)&1 != 0 }

// Signals is how a thread takes signals. The real kernel keeps this state, so the calls that change it need no trap.
type Signals struct {
	Pending, Blocked, Ignored, Caught SignalSet
}

// due are the signals that the thread takes as soon as it runs.
func (s Signals) due() SignalSet { return s.Pending &^ s.Blocked }

// Signals returns the thread's signal state.
func (t *Thread) Signals() (s Signals) {
	t.readSignals(map[string]*SignalSet{"SigPnd": &s.Pending, "ShdPnd": &s.Pending, "SigBlk": &s.Blocked, "SigIgn": &s.Ignored, "SigCgt": &s.Caught})
	return s
}

// readSignals adds fields of /proc/PID/status to sets.
func (t *Thread) readSignals(sets map[string]*SignalSet) {
	status, _ := os.ReadFile(t.Proc("status"))
	for line := range strings.SplitSeq(string(status), "\n") {
		if name, value, _ := strings.Cut(line, ":\t"); sets[name] != nil {
			bits, _ := strconv.ParseUint(value, 16, 64)
			*sets[name] |= SignalSet(bits)
		}
	}
}

// SignalInfo is siginfo_t.
type SignalInfo struct {
	Signal, Errno, Code, _ int32
	Sender                 int32  // or the id of a timer
	User                   uint32 // or the overruns of a timer
	Value                  uint64 // or the status of a child
	_                      [12]uint64
}

// The codes that say who has sent a signal.
const (
	FromKill   = 0
	FromKernel = 0x80
	FromQueue  = -1
	FromTimer  = -2
	FromTkill  = -6
)

// Reserved reports whether Linux lets a thread queue a signal with this code only for itself.
func (i SignalInfo) Reserved() bool { return i.Code >= 0 || i.Code == FromTkill }

// Signal makes a signal pending for the thread, with this process as its sender. Its handler runs when the thread is next
// resumed with the signal unblocked.
func (t *Thread) Signal(signal syscall.Signal) {
	t.Process.group.signals++
	syscall.Tgkill(t.Process.pid, t.tid, signal)
}

// SignalProcess is Signal for whichever thread of the process first unblocks the signal.
func (t *Thread) SignalProcess(signal syscall.Signal) {
	t.Process.group.signals++
	syscall.Kill(t.Process.pid, signal)
}

// Queue is Signal, or SignalProcess, with the information that the program is to get. State is the thread's.
//
// A reserved code takes a detour. A thread that blocks the signal queues it itself. One that is about to take it gets it with
// the code FromQueue, which is corrected as it does. If neither is possible, that code stays.
func (t *Thread) Queue(info SignalInfo, toProcess bool, state Signals) {
	g, pid, tid, signal := t.Process.group, uint64(t.Process.pid), uint64(t.tid), uint64(info.Signal)
	blocks := state.Blocked.Has(syscall.Signal(signal))
	g.signals++
	if info.Reserved() && blocks && state.due() == 0 && !t.inVfork {
		call := Call{Number: syscall.SYS_RT_TGSIGQUEUEINFO, Args: [6]uint64{pid, tid, signal, scratch}}
		if g.Clock.SetScratch(bytesOf(&info)); toProcess {
			call = Call{Number: syscall.SYS_RT_SIGQUEUEINFO, Args: [6]uint64{tid, signal, scratch}}
		}
		t.interject(call) // it fails only if the process has died, which the next await notices
		return
	}
	if info.Reserved() {
		if !blocks {
			t.corrections = append(t.corrections, info)
		}
		info.Code = FromQueue
	}
	if toProcess {
		syscall.RawSyscall(syscall.SYS_RT_SIGQUEUEINFO, uintptr(pid), uintptr(signal), uintptr(unsafe.Pointer(&info)))
	} else {
		syscall.RawSyscall6(syscall.SYS_RT_TGSIGQUEUEINFO, uintptr(pid), uintptr(tid), uintptr(signal), uintptr(unsafe.Pointer(&info)), 0, 0)
	}
}

// respondTraced follows the thread into its signal handlers, and replaces the information that they get. If it restores, it first
// gives a parked thread its registers back. Only that needs ptrace: it reports whether the thread has been answered.
func (t *Thread) respondTraced(answer response, restores bool) bool {
	left := t.corrections
	t.corrections = nil
	r, ok := t.attach()
	if !ok {
		if restores && !t.Process.hasDied() {
			return false
		}
		t.respond(answer)
		return true
	}
	defer r.detach()
	// An interrupt stops the thread before it takes a signal. Only there is it certain whether it will take one.
	r.request(ptraceInterrupt, 0, nil)
	t.respond(answer)
	if !r.awaitStop() {
		return true
	}
	if restores {
		r.tracee().SetRegisters(t.parkedWith)
	}
	r.correct(left)
	return true
}

// correct is for a thread that has been interrupted. It leaves it stopped, or dead.
func (r *tracer) correct(left []SignalInfo) {
	t := r.thread
	for len(left) > 0 && t.Signals().due() != 0 && r.resume() && r.awaitStop() {
		if t.Parked() && t.Process.group.policy.PreemptsGo {
			r.tracee().Unpark(t.pc)
		}
		if i := slices.IndexFunc(left, func(info SignalInfo) bool { return info.Signal == int32(r.signal) }); i >= 0 {
			r.request(syscall.PTRACE_SETSIGINFO, 0, unsafe.Pointer(&left[i]))
			left = slices.Delete(left, i, i+1)
		}
		if len(left) == 0 || !r.request(ptraceInterrupt, 0, nil) || !r.resume() || !r.awaitStop() {
			return
		}
	}
}

// ActionFlags returns the flags with which the program has installed the action for a signal, or 0 if it cannot be asked now.
func (t *Thread) ActionFlags(signal syscall.Signal, state Signals) uint64 {
	if state.due() != 0 || t.inVfork {
		return 0
	}
	if result, err := t.interject(Call{Number: syscall.SYS_RT_SIGACTION, Args: [6]uint64{uint64(signal), 0, scratch, 8}}); err != nil || result != 0 {
		return 0
	}
	action, _ := Load[struct{ handler, flags uint64 }](t, scratch)
	return action.flags
}

// InstallSignalFile is Install for a new signalfd that does not block.
func (t *Thread) InstallSignalFile(fd int, mask SignalSet) bool {
	ours, _, errno := syscall.RawSyscall6(syscall.SYS_SIGNALFD4, ^uintptr(0), uintptr(unsafe.Pointer(&mask)), 8, syscall.O_NONBLOCK|syscall.O_CLOEXEC, 0, 0)
	if errno != 0 {
		return false
	}
	defer syscall.Close(int(ours))
	return t.Install(fd, int(ours))
}
