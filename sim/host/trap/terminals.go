//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"strconv"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/terminal"
)

// pseudoTerminal is a terminal with its ends, and the session that it controls.
type pseudoTerminal struct {
	*terminal.Terminal
	host                *host
	number              int
	window              [4]uint16 // struct winsize
	session, foreground int       // 0: it controls none
	unlocked, hungUp    bool
	slaves              int  // open ones
	deserted            bool // the last slave has been closed
	edge                uint64
}

// terminalFile is one end of a pseudo-terminal.
type terminalFile struct {
	*pseudoTerminal
	master bool
}

const (
	multiplexer, controllingTerminal, slaveDir = "/dev/ptmx", "/dev/tty", "/dev/pts"
	multiplexerDevice, slaveMajor              = 5<<8 | 2, 136
	firstTerminalInode                         = firstSpecialInode - 1<<16
	maxTerminals                               = 256
)

func isTerminalPath(name string) bool {
	return name == multiplexer || name == controllingTerminal || within(name, slaveDir)
}

// terminalAt opens a file of /dev that is about terminals. For a call that only wants its status, that has no effect.
func (t *thread) terminalAt(name string, flags int) (file, syscall.Errno) {
	h := t.host
	opens := slices.Contains([]int32{abi.SysOpen, syscall.SYS_OPENAT, abi.SysCreat}, t.Number)
	switch {
	case h.rules.NoTerminals:
		return nil, syscall.ENOENT
	case name == slaveDir:
		var numbers []int
		for _, p := range h.terminals {
			numbers = append(numbers, p.number)
		}
		return listingOf(name, numerals(numbers)), 0
	case !opens && (name == multiplexer || name == controllingTerminal):
		return &terminalFile{master: true}, 0
	case name == multiplexer:
		return h.newTerminal()
	case name == controllingTerminal && t.process.terminal() == nil:
		return nil, syscall.ENXIO
	case name == controllingTerminal:
		return t.process.terminal().openSlave(t.process, syscall.O_NOCTTY)
	}
	for _, p := range h.terminals {
		if slave := (&terminalFile{pseudoTerminal: p}); slave.name() == name && !opens {
			return slave, 0
		} else if slave.name() == name {
			return p.openSlave(t.process, flags)
		}
	}
	return nil, syscall.ENOENT
}

func (h *host) newTerminal() (file, syscall.Errno) {
	number := 0
	for number < len(h.terminals) && h.terminals[number].number == number {
		number++
	}
	if number == maxTerminals {
		return nil, syscall.ENOSPC
	}
	p := &pseudoTerminal{Terminal: terminal.New(), host: h, number: number, edge: 1}
	h.terminals = slices.Insert(h.terminals, number, p)
	return &terminalFile{p, true}, 0
}

func (p *pseudoTerminal) openSlave(by *process, flags int) (file, syscall.Errno) {
	if !p.unlocked {
		return nil, syscall.EIO
	}
	if flags&syscall.O_NOCTTY == 0 {
		p.control(by)
	}
	p.slaves, p.deserted = p.slaves+1, false
	return &terminalFile{pseudoTerminal: p}, 0
}

// terminal returns the controlling terminal, or nil.
func (p *process) terminal() *pseudoTerminal {
	for _, each := range p.host.terminals {
		if each.session == p.session {
			return each
		}
	}
	return nil
}

// control makes it the controlling terminal of a session's leader, if both are free.
func (p *pseudoTerminal) control(leader *process) syscall.Errno {
	switch {
	case leader.id != leader.session:
		return syscall.EPERM
	case p.session == leader.session:
	case p.session != 0 || leader.terminal() != nil:
		return syscall.EPERM
	default:
		p.session, p.foreground = leader.session, leader.group
	}
	return 0
}

// leaveTerminal frees the controlling terminal if the process leads its session.
func (p *process) leaveTerminal() {
	if own := p.terminal(); own != nil && p.id == p.session {
		group := own.foreground
		own.session, own.foreground = 0, 0
		p.host.hangUp(func(o *process) bool { return o.group == group })
	}
}

// hangUp tells processes that their terminal has gone. One that is stopped must learn of it too.
func (h *host) hangUp(chosen func(*process) bool) {
	h.signalIf(syscall.SIGHUP, chosen)
	h.signalIf(syscall.SIGCONT, func(p *process) bool { return chosen(p) && p.stopped })
}

func (h *host) signalIf(s syscall.Signal, chosen func(*process) bool) {
	for _, p := range slices.Clone(h.processes) {
		if chosen(p) && h.alive() {
			p.signal(s)
		}
	}
}

func (p *pseudoTerminal) signal(s syscall.Signal) {
	group := p.foreground
	p.host.signalIf(s, func(o *process) bool { return o.group == group })
}

func (p *pseudoTerminal) changed() {
	p.edge++
	p.host.changed()
}

func (p *pseudoTerminal) device() int { return slaveMajor<<8 | p.number }

func (f *terminalFile) name() string {
	if f.master {
		return multiplexer
	}
	return slaveDir + "/" + strconv.Itoa(f.number)
}

func (f *terminalFile) stat() syscall.Stat_t {
	mode, device := uint32(0o666), multiplexerDevice
	if !f.master {
		mode, device = 0o620, f.device()
	}
	st := statWithInode(syscall.S_IFCHR|mode, firstTerminalInode+uint64(device))
	st.Rdev = uint64(device)
	return st
}

func (f *terminalFile) close() {
	defer f.changed()
	if !f.master {
		f.slaves--
		f.deserted = f.slaves == 0
		return
	}
	h, leader := f.host, f.session
	h.terminals = slices.DeleteFunc(h.terminals, func(p *pseudoTerminal) bool { return p == f.pseudoTerminal })
	f.hungUp, f.session, f.foreground = true, 0, 0
	h.hangUp(func(p *process) bool { return p.id == leader })
}

func (f *terminalFile) ready() (uint32, uint64) {
	switch {
	case f.master:
		return bitIf(f.Shown() > 0, pollIn) | bitIf(f.Typable(), pollOut) | bitIf(f.deserted, pollHup), f.edge
	case f.hungUp:
		return pollIn | pollOut | pollErr | pollHup, f.edge
	}
	return bitIf(f.Readable(), pollIn) | bitIf(f.Writable(), pollOut), f.edge
}

// Pending is the ioctl FIONREAD.
func (f *terminalFile) Pending() (int, syscall.Errno) {
	if f.master {
		return f.Shown(), 0
	}
	return f.Unread(), 0
}

func (f *terminalFile) read(b []byte) (n int, errno syscall.Errno) {
	switch {
	case f.hungUp:
	case !f.master:
		n, errno = f.Read(b)
	case f.deserted && f.Shown() == 0:
		errno = syscall.EIO
	default:
		n, errno = f.ReadScreen(b)
	}
	if errno == 0 {
		f.changed()
	}
	return n, errno
}

// readTerminal is a read of a slave, for which VMIN and VTIME say how long to wait. VTIME counts from the call.
func (t *thread) readTerminal(d *description, f *terminalFile, to segments) result {
	minimum, timeout := f.Patience()
	deadline := t.within(timeout)
	return t.retry(wait{deadline: deadline, interrupted: restarts, attempt: func() result {
		if p := t.process; f.session == p.session && f.foreground != p.group {
			return t.readInBackground()
		}
		late := deadline <= t.host.now()
		if d.blocks() && !late && !f.hungUp && minimum > 1 && f.Unread() < min(minimum, to.size()) {
			return blocked
		}
		switch r := t.fill(to, f.read); {
		case r != fail(syscall.EAGAIN):
			return r
		case minimum == 0 && (timeout == 0 || late):
			return 0
		case !d.blocks():
			return r
		case late: // the timer does not run before the first byte
			t.wait.deadline = never
		}
		return blocked
	}})
}

// readInBackground stops the caller's process group, which has tried to read its controlling terminal.
func (t *thread) readInBackground() result {
	if state := t.Signals(); (state.Blocked | state.Ignored).Has(syscall.SIGTTIN) {
		return fail(syscall.EIO)
	}
	t.host.signalIf(syscall.SIGTTIN, func(o *process) bool { return o.group == t.process.group })
	return blocked
}

func (f *terminalFile) write(_ *thread, b []byte) (n int, errno syscall.Errno) {
	var signals []syscall.Signal
	switch {
	case f.hungUp:
		errno = syscall.EIO
	case !f.master:
		n, errno = f.Write(b)
	case !f.Typable():
		errno = syscall.EAGAIN
	default:
		n, signals = f.Type(b)
	}
	if n > 0 {
		f.changed()
	}
	for _, s := range signals {
		f.signal(s)
	}
	return n, errno
}
