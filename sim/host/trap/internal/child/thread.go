//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"fmt"
	"math"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Why a thread that was resumed has not stopped in another call.
var (
	ErrDied      = errors.New("the process has died")
	ErrSpinning  = errors.New("a thread runs without making a system call")
	ErrBlocked   = errors.New("a thread is blocked in the real kernel")
	ErrCalledOff = errors.New("the group may not go on")
)

// Call is a system call.
type Call = arch.Call

// Thread is a real thread, stopped in a system call.
type Thread struct {
	Call
	Process *Process

	tid int
	id  uint64 // of the notification
	pc  uint64 // the address after the system call instruction
	// number is that of the real call. It differs from Call.Number while that is hasReturned.
	number int32

	signals     uint64       // the group's count of them when it stopped
	corrections []SignalInfo // of the signals that it is about to take
	inVfork     bool
	isAhead     bool      // see IsAhead
	fork        arch.Fork // its latest
	clears      uint64    // the word that the kernel clears when it exits

	parks      int            // how often it has been parked
	loopSteps  int            // the instructions of the loop in which it was last parked
	parkedWith arch.Registers // its own, while it is parked
}

// notification is struct seccomp_notif.
type notification struct {
	id         uint64
	tid, flags uint32
	number     int32
	arch       uint32
	pc         uint64
	args       [6]uint64
}

// response is struct seccomp_notif_resp.
type response struct {
	id    uint64
	value int64
	errno int32
	flags uint32
}

const (
	ioctlReceive = 0xc0502100
	ioctlSend    = 0xc0182101
	ioctlAddFD   = 0x40182103
	flagContinue = 1
)

// Proc returns the path of one of the thread's files in the real /proc.
func (t *Thread) Proc(name string) string {
	t.Process.group.replay.disturb()
	return fmt.Sprintf("/proc/%d/task/%d/%s", t.Process.pid, t.tid, name)
}

// Return ends the call with a result, which is negative for an error, and runs the thread until its next trapped call.
func (t *Thread) Return(result int64) error { return t.resume(response{value: result}) }

// Continue is Return for a call that the real kernel is to make.
func (t *Thread) Continue() (err error) {
	r := response{flags: flagContinue}
	if t.mapsCode() && len(t.corrections) == 0 {
		if r, err = t.mapCode(); err != nil {
			return err
		}
	}
	return t.resume(r)
}

// resume runs the thread until the filter next traps it.
func (t *Thread) resume(r response) error {
	if t.Process.group.replay.thread != nil {
		return t.checkNote(r)
	}
	switch restores := arch.ParksByTracer && t.Parked(); {
	case !restores && len(t.corrections) == 0:
		t.respond(r)
	case !t.respondTraced(r, restores):
		return errors.New("a thread that was parked cannot go on, because another tracer has attached to it")
	}
	return t.endForecast(t.await())
}

// Install makes a descriptor of the thread's process refer to a file of this process. It fails for a high number, and for
// those of the lifeline and the clock page.
func (t *Thread) Install(fd, ours int) bool {
	return fd != lifelineFD && fd != clockFD && t.addDescriptor(fd, ours) == 0
}

// addDescriptor returns when the thread has tried it, within its wait.
func (t *Thread) addDescriptor(fd, ours int) syscall.Errno {
	const atNumber = 1
	request := struct {
		id                           uint64
		flags, from, to, toFileFlags uint32
	}{id: t.id, flags: atNumber, from: uint32(ours), to: uint32(fd)}
	return t.Process.group.ioctl(ioctlAddFD, unsafe.Pointer(&request))
}

// respond fails only if the process has died, which the next await notices.
//
// A thread's wait begins as an interruptible one, and becomes killable only when something wakes it after its call was
// received. Before Linux commit cce436aafc2a, a thread that a signal has woken, and that finds the reply there already,
// discards it and makes the call again. So after a signal the thread is first made to go once round its loop, with a request
// for a descriptor beyond every limit, which fails.
func (t *Thread) respond(r response) {
	g := t.Process.group
	if t.signals != g.signals {
		t.addDescriptor(math.MaxInt32, g.lifeline)
	}
	g.replay.disturb()
	g.reply = r
	g.reply.id = t.id
	g.Clock.ResetPolls()
	g.ioctl(ioctlSend, unsafe.Pointer(&g.reply))
}

func (g *Group) ioctl(request uintptr, argument unsafe.Pointer) syscall.Errno {
	if g.intercept != nil {
		g.intercept(request, argument)
	}
	for {
		if _, _, errno := syscall.RawSyscall(syscall.SYS_IOCTL, uintptr(g.listener), request, uintptr(argument)); errno != syscall.EINTR {
			return errno
		}
	}
}

func (t *Thread) await() error {
	for {
		n, err := t.Process.receive(func(tid int) bool { return tid == t.tid }, t)
		if errors.Is(err, ErrSpinning) {
			return &SpinError{Stack: t.sampleStack()}
		} else if err != nil {
			return err
		}
		t.stopAt(n)
		result, ended := t.Process.group.Clock.SubstituteEnded(t.stop())
		if !ended {
			return nil
		}
		t.respond(response{value: result})
	}
}

func (t *Thread) stopAt(n notification) {
	t.Call, t.number, t.tid, t.id, t.pc = Call{Number: n.number, Args: n.args}, n.number, int(n.tid), n.id, n.pc
	t.signals = t.Process.group.signals
}

// stop returns the real call in which the thread is stopped.
func (t *Thread) stop() arch.Stop {
	return arch.Stop{Call: Call{Number: t.number, Args: t.Args}, PC: t.pc}
}
