//go:build linux && (amd64 || arm64)

package child

import (
	"slices"
	"syscall"
	"time"
	"unsafe"
)

// receive waits for the next call of a wanted thread, as long as the process lives. Running, unless it is nil, is the
// thread that runs the program's own code meanwhile, and may spin there.
func (p *Process) receive(wanted func(tid int) bool, running *Thread) (notification, error) {
	g := p.group
	if i := slices.IndexFunc(g.early, func(n notification) bool { return wanted(int(n.tid)) }); i >= 0 {
		n := g.early[i]
		g.early = slices.Delete(g.early, i, i+1)
		return n, nil
	}
	if running == nil || running.parks == 0 { // one that has spun before is examined sooner than the inbox times out
		for n, ok := inbox.receive(g); ok; n, ok = inbox.receive(g) {
			if wanted(int(n.tid)) {
				return n, nil
			}
			g.early = append(g.early, n)
		}
	}
	return p.pollAndReceive(wanted, running)
}

// pollAndReceive is the slow path of receive, which also watches the process.
func (p *Process) pollAndReceive(wanted func(tid int) bool, running *Thread) (notification, error) {
	g, dog := p.group, newWatchdog(running)
	for listener := g.listener; ; {
		var n notification
		if running != nil && g.MayGoOn != nil && !g.MayGoOn() {
			return n, ErrCalledOff
		}
		calls, process := poll(listener, p.pidfd, dog.interval)
		switch called := calls&pollIn != 0; {
		case called && g.ioctl(ioctlReceive, unsafe.Pointer(&n)) != 0: // the caller was killed meanwhile
		case called && wanted(int(n.tid)):
			return n, nil
		case called:
			g.early = append(g.early, n)
		case process != 0:
			return n, ErrDied
		case calls&pollHangUp != 0: // the last process is dying, and has not finished
			listener = -1
		case calls == 0:
			if err := dog.check(p); err != nil {
				return n, err
			}
		}
	}
}

// pollInterval bounds a wait. The wait is a raw system call, because handing the processor back to Go's scheduler
// would cost more than most turns take, so it delays the garbage collector by up to this long.
const pollInterval = 50 * time.Millisecond

const pollIn, pollHangUp = 0x1, 0x10

// poll waits for input on two descriptors, and returns their events. A negative one has none.
func poll(a, b int, atMost time.Duration) (ofA, ofB int16) {
	fds := [2]struct {
		fd              int32
		events, revents int16
	}{{fd: int32(a), events: pollIn}, {fd: int32(b), events: pollIn}}
	timeout := syscall.NsecToTimespec(int64(atMost))
	for errno := syscall.EINTR; errno == syscall.EINTR; { // ppoll updates the timeout
		_, _, errno = syscall.RawSyscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&fds)), 2, uintptr(unsafe.Pointer(&timeout)), 0, 0, 0)
	}
	return fds[0].revents, fds[1].revents
}
