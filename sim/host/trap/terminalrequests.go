//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/terminal"
)

// The requests of ioctl_tty(2) that package syscall lacks.
const (
	setAfterDrain, setAfterFlush                               = 0x5403, 0x5404
	sendBreak, controlFlow, flushTerminal, openPeer            = 0x5409, 0x540a, 0x540b, 0x5441
	getSettings2, setSettings2, setAfterDrain2, setAfterFlush2 = 0x802c542a, 0x402c542b, 0x402c542c, 0x402c542d
)

func (t *thread) terminalRequest(f *terminalFile, request uint32) result {
	if f.hungUp {
		return fail(syscall.EIO)
	}
	switch at := t.Args[2]; request {
	case syscall.TCGETS:
		return store(t, at, f.Settings())
	case getSettings2:
		const speed = 38400
		return store(t, at, f.Settings()) + store(t, at+36, [2]uint32{speed, speed})
	case syscall.TIOCGWINSZ:
		return store(t, at, f.window)
	case syscall.TIOCOUTQ, syscall.TIOCGETD: // output is never delayed, and the line discipline is the first
		return store(t, at, int32(0))
	case sendBreak, syscall.TIOCEXCL, syscall.TIOCNXCL:
		return 0
	case syscall.TIOCGPTN, syscall.TIOCSPTLCK, openPeer:
		return t.masterRequest(f, request)
	case syscall.TIOCSCTTY, syscall.TIOCNOTTY, syscall.TIOCGPGRP, syscall.TIOCSPGRP, syscall.TIOCGSID:
		return t.sessionRequest(f, request)
	}
	defer f.changed()
	return t.changeTerminal(f, request)
}

func (t *thread) changeTerminal(f *terminalFile, request uint32) result {
	switch at := t.Args[2]; request {
	case setAfterFlush, setAfterFlush2:
		f.DropInput()
		fallthrough
	case syscall.TCSETS, setAfterDrain, setSettings2, setAfterDrain2:
		if s := load[terminal.Settings](t, at); !t.faulted {
			f.Set(s)
		}
	case syscall.TIOCSWINSZ:
		if window := load[[4]uint16](t, at); window != f.window && !t.faulted {
			f.window = window
			f.signal(syscall.SIGWINCH)
		}
	case controlFlow:
		const suspend, resume = 0, 1
		if !f.master && (at == suspend || at == resume) {
			f.Suspend(at == suspend)
		}
	case flushTerminal:
		switch {
		case at == syscall.TCOFLUSH: // what has been written has arrived
		case f.master:
			f.DropScreen()
		default:
			f.DropInput()
		}
	default:
		if request>>8&0xff == 'T' {
			return t.refuse(fmt.Sprintf("ioctl %#x of a terminal", request), syscall.ENOTTY)
		}
		return t.unknownIoctl(int(request))
	}
	return 0
}

func (t *thread) masterRequest(f *terminalFile, request uint32) result {
	switch {
	case !f.master:
		return fail(syscall.ENOTTY)
	case request == syscall.TIOCGPTN:
		return store(t, t.Args[2], int32(f.number))
	case request == syscall.TIOCSPTLCK:
		f.unlocked = load[int32](t, t.Args[2]) == 0
		return 0
	}
	slave, errno := f.openSlave(t.process, t.int(2))
	if errno != 0 {
		return fail(errno)
	}
	return t.process.open(slave, t.int(2)&^syscall.O_NOCTTY)
}

func (t *thread) sessionRequest(f *terminalFile, request uint32) result {
	p := t.process
	switch {
	case request == syscall.TIOCSCTTY:
		return fail(f.control(p))
	case f.session != p.session && (!f.master || request != syscall.TIOCGPGRP && request != syscall.TIOCGSID):
		return fail(syscall.ENOTTY)
	case request == syscall.TIOCGPGRP:
		return store(t, t.Args[2], int32(f.foreground))
	case request == syscall.TIOCGSID:
		return store(t, t.Args[2], int32(f.session))
	case request == syscall.TIOCNOTTY:
		p.leaveTerminal()
		return 0
	}
	group := int(load[int32](t, t.Args[2]))
	if !slices.ContainsFunc(t.host.processes, func(o *process) bool { return o.group == group && o.session == p.session }) {
		return fail(syscall.EPERM)
	}
	f.foreground = group
	return 0
}
