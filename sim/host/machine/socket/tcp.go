package socket

import (
	"cmp"
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
)

// tcp is the calls on a TCP socket. The events of the network are in network.go.
type tcp struct{ *Socket }

// attempt is what connect(2) has reported so far. As on Linux, it lags behind the state of the connection.
type attempt uint8

const (
	noAttempt attempt = iota
	inProgress
	succeeded
	abandoned // shut down after the handshake had failed
)

// queueLimit bounds the bytes that wait between a program and the network, each way. The network's window comes on top.
const queueLimit = 64 << 10

func (s tcp) bind(at Addr) syscall.Errno { return s.bindIP(at) }

func (s tcp) listen(backlog int) syscall.Errno {
	s.maxBacklog = int(min(uint(backlog), maxBacklog)) // only shown
	switch {
	case s.attempt != noAttempt:
		return syscall.EINVAL
	case s.state == listening:
		return 0
	case s.hasPort && s.conflictsAt(s.local.Port()):
		return syscall.EADDRINUSE
	}
	if errno := s.autobind(); errno != 0 {
		return errno
	}
	s.state = listening
	s.st.cfg.StandIn.listens(s.local.Port())
	return 0
}

func (s tcp) connect(to Addr) syscall.Errno {
	switch {
	case to.Family == Unspecified:
		s.disconnect()
		return 0
	case s.attempt == abandoned:
		return syscall.EINVAL
	case s.attempt == succeeded || s.state == listening:
		return syscall.EISCONN
	case s.state == connecting:
		return syscall.EALREADY
	case s.state == established:
		s.attempt = succeeded
		return 0
	case s.attempt == inProgress:
		errno := cmp.Or(s.takeError(), syscall.ECONNABORTED)
		s.disconnect()
		return errno
	}
	return s.dial(to)
}

func (s tcp) dial(to Addr) syscall.Errno {
	f, errno := s.route(to)
	if errno != 0 {
		return errno
	}
	taken := func(o *Socket) bool { return o.state >= connecting && o.local == f.From && o.remote == f.To }
	if s.autobind() != 0 || slices.ContainsFunc(s.st.ports[s.portKey()], taken) {
		return syscall.EADDRNOTAVAIL
	}
	f.From = netip.AddrPortFrom(f.From.Addr(), s.local.Port())
	s.local, s.remote = f.From, f.To
	s.state, s.attempt, s.err = connecting, inProgress, 0
	if s.st.halted {
		s.fail(syscall.ECONNREFUSED)
	}
	s.submit(request{kind: dial, flow: f})
	return syscall.EINPROGRESS
}

func (s tcp) send(b []byte, _ Addr, _ Enclosure) (n int, errno syscall.Errno) {
	switch {
	case s.err != 0:
		return 0, s.takeError()
	case s.state == connecting:
		return 0, syscall.EAGAIN
	case s.state != established || s.writeShut:
		return 0, syscall.EPIPE
	}
	for n < len(b) && s.hasRoom() {
		chunk := slices.Clone(b[n:min(len(b), n+s.sendLimit())])
		n += len(chunk)
		s.unsent += len(chunk)
		s.submit(request{kind: write, data: chunk})
	}
	if n == 0 && len(b) > 0 {
		return 0, syscall.EAGAIN
	}
	return n, 0
}

func (s tcp) sendLimit() int    { return min(queueLimit, s.options.sendBuffer) }
func (s tcp) receiveLimit() int { return min(queueLimit, s.options.receiveBuffer) }
func (s tcp) hasRoom() bool     { return !s.full && s.unsent < s.sendLimit() }

func (s tcp) receive(b []byte, peek bool) (Message, syscall.Errno) {
	switch {
	case s.state == listening:
		return Message{}, syscall.ENOTCONN
	case !s.in.empty():
		m := s.in.read(b, peek)
		if s.paused && s.in.size <= s.receiveLimit()/2 {
			s.paused = false
			s.submit(request{kind: resume})
		}
		return m, 0
	case s.gotFIN:
		return Message{}, 0
	case s.err != 0:
		return Message{}, s.takeError()
	case s.readShut:
		return Message{}, 0
	case s.state == unconnected:
		return Message{}, syscall.ENOTCONN
	}
	return Message{}, syscall.EAGAIN
}

func (s tcp) shutdown(how How) syscall.Errno {
	if s.attempt == inProgress {
		if s.attempt = abandoned; s.state == established {
			s.attempt = succeeded
		}
	}
	switch s.state {
	case unconnected:
		s.shut(how)
		return syscall.ENOTCONN
	case established:
		s.shut(how)
		if how != ShutRead && !s.sentFIN {
			s.sentFIN = true
			s.submit(request{kind: closeWrite})
			if s.gotFIN {
				s.submit(request{kind: closeConn})
				s.fail(0)
			}
		}
	default:
		if s.state == connecting || how != ShutWrite {
			s.disconnect()
		}
	}
	return 0
}

// fail ends the connection. What was received can still be read.
func (s tcp) fail(errno syscall.Errno) {
	if s.state != unconnected && !s.fixedPort {
		s.releasePort()
	}
	s.err = cmp.Or(errno, s.err)
	s.state, s.full, s.paused = unconnected, false, false
	s.shut(ShutBoth)
}

// disconnect makes the socket as good as new, except for what Bind chose.
func (s tcp) disconnect() {
	var errno syscall.Errno
	if s.state >= connecting {
		errno = syscall.ECONNRESET
	}
	s.submit(request{kind: abort})
	s.dropBacklog()
	s.fail(errno)
	s.forgetRoute()
	s.attempt, s.in = noAttempt, buffer{}
	s.readShut, s.writeShut, s.gotFIN, s.sentFIN = false, false, false, false
}

func (s tcp) dropBacklog() {
	for fifo.Len(&s.backlog) > 0 {
		c := fifo.Pop(&s.backlog)
		c.closed = true
		c.releasePort()
		s.st.sockets = without(s.st.sockets, c)
		s.submit(request{kind: abort, of: c})
	}
}

func (s tcp) resetsOnClose() bool {
	return s.state == established && (!s.in.empty() || s.options.linger == Linger{On: true})
}

func (s tcp) release() {
	if s.resetsOnClose() {
		s.submit(request{kind: abort})
	} else if s.state != listening {
		s.submit(request{kind: closeConn})
	}
	s.dropBacklog()
	s.releasePort()
	s.state = unconnected
}

func (s tcp) ready() Events {
	e := s.commonEvents()
	switch {
	case s.state == listening && fifo.Len(&s.backlog) > 0:
		return Readable
	case s.state == listening:
		return 0
	case s.state == unconnected:
		return e | HangUp | Writable
	case s.state == established && (s.writeShut || s.hasRoom()):
		return e | Writable
	}
	return e
}
