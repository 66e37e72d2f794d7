package socket

import (
	"cmp"
	"net/netip"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// request is what a call asks of the network. Requests are the only way from a socket to the kernel.
type request struct {
	kind requestKind
	of   *Socket     // if not the socket that was called: a connection in its backlog
	flow simnet.Flow // of dial and sendDatagram
	data []byte      // of write and sendDatagram
}

type requestKind uint8

const (
	dial requestKind = iota
	write
	resume // the receive buffer has room again
	closeWrite
	closeConn
	abort
	sendDatagram
)

func (s *Socket) submit(r request) {
	if s.st.cfg.Deferred {
		fifo.Push(&s.requests, r)
	} else {
		s.execute(r)
	}
}

// Queued reports whether a request waits for Flush.
func (s *Socket) Queued() bool { return fifo.Len(&s.requests) > 0 }

// Flush passes the socket's queued requests to the network, in the order of the calls that made them.
func (s *Socket) Flush() {
	wrote := s.unsent > 0
	for fifo.Len(&s.requests) > 0 {
		s.execute(fifo.Pop(&s.requests))
	}
	if wrote {
		s.notify(Writable)
	}
}

func (s *Socket) execute(r request) {
	if r.of != nil {
		s = r.of
	}
	if r.kind == write {
		s.unsent -= len(r.data)
	}
	switch host := s.st.cfg.Host; {
	case s.st.halted:
	case r.kind == dial:
		tcp{s}.sendSYN(r.flow)
	case r.kind == sendDatagram:
		s.st.sendDatagram(simnet.Datagram{Flow: r.flow, Data: r.data})
	case s.conn == 0: // the connection has broken since the call
	case r.kind == write:
		tcp{s}.write(r.data)
	case r.kind == resume:
		host.Resume(s.conn)
	case r.kind == closeWrite:
		host.CloseWrite(s.conn)
	case r.kind == closeConn:
		host.Close(s.conn)
		tcp{s}.detach()
	case r.kind == abort:
		host.Abort(s.conn)
		tcp{s}.detach()
	}
}

// hostAt returns the host that packets to ip reach, or the error of a connection to it.
func (st *Stack) hostAt(ip netip.Addr) (*simnet.Host, syscall.Errno) {
	if st.isLocal(ip) {
		return st.cfg.Host, 0
	}
	name, vacated := st.cfg.Names.Faults.hostAt(ip.String())
	if vacated {
		return nil, syscall.ECONNREFUSED
	}
	if host := st.cfg.Host.Peer(name); host != nil {
		return host, 0
	}
	return nil, syscall.EHOSTUNREACH
}

func (s tcp) sendSYN(f simnet.Flow) {
	cfg, dialed := &s.st.cfg, f.To
	s.interceptor = nil
	if cfg.Intercept != nil && s.st.isLocal(f.To.Addr()) {
		s.interceptor = cfg.Intercept()
	}
	f = s.st.forward(f)
	s.standIn = netip.AddrPort{}
	if f.To != dialed {
		s.standIn = f.To
	}
	target, errno := s.st.hostAt(f.To.Addr())
	if s.refusal = syscall.ECONNREFUSED; errno != 0 {
		// The own host refuses it instead. That takes a round trip, so a program that retries at once lets time pass.
		target, s.refusal = cfg.Host, errno
	}
	if cfg.Tap != nil {
		s.tap = cfg.Tap(net.Port(f.To.Port()))
	}
	s.attach(cfg.Host.Connect(target, f))
}

func (s tcp) write(b []byte) {
	if s.tap != nil {
		s.tap.Sent(s.st.cfg.Kernel.Now(), b)
	}
	if loses(s.tap) {
		return
	}
	if s.interceptor != nil {
		s.interceptor.Sent(b)
	}
	if s.full = !s.st.cfg.Host.Send(s.conn, b); s.full {
		s.st.reprobe()
	}
}

func (s tcp) attach(c net.Conn) {
	s.conn, s.st.conns[c] = c, s.Socket
	s.st.connected = append(s.st.connected, s.Socket)
}

func (s tcp) detach() {
	s.endTap()
	delete(s.st.conns, s.conn)
	s.st.connected = without(s.st.connected, s.Socket)
	s.conn = 0
}

// endTap tells the tap that no more replies will come.
func (s tcp) endTap() {
	if s.tap != nil {
		s.tap.Broken(s.st.cfg.Kernel.Now())
		s.tap = nil
	}
}

// Connected reports whether the socket has a TCP connection that neither side has closed.
func (s *Socket) Connected() bool { return s.conn != 0 && !s.gotFIN }

// NetEvent implements simnet.Owner. It ignores the events of connections that are not the stack's.
func (st *Stack) NetEvent(ev net.Event) {
	if ev.Kind == net.Accepted && !st.halted {
		st.accepted(ev.Conn)
		return
	}
	s := tcp{st.conns[ev.Conn]}
	if s.Socket == nil {
		return
	}
	switch ev.Kind {
	case net.Connected:
		s.state = established
		st.reprobe()
		s.dialed(0)
		s.notify(Writable)
	case net.Received:
		s.received(ev.Data)
	case net.Writable:
		s.full = false
		s.notify(Writable)
	case net.Closed:
		s.broken(ev.Err)
	}
}

func (st *Stack) accepted(conn net.Conn) {
	f := st.cfg.Host.Flow(conn)
	l := st.receiver(Stream, f)
	if l == nil { // it was closed during the handshake
		st.cfg.Host.Abort(conn)
		return
	}
	c := st.newSocket(l.family, Stream)
	c.options = l.options.clone()
	c.local, c.remote, c.fixedAddr = f.To, f.From, l.fixedAddr
	c.state, c.attempt = established, succeeded
	c.holdPort()
	if st.cfg.TapAccepted != nil {
		c.tap = st.cfg.TapAccepted(net.Port(f.To.Port()))
	}
	tcp{c}.attach(conn)
	st.reprobe()
	fifo.Push(&l.backlog, c)
	l.notify(Readable)
}

func (s tcp) dialed(errno syscall.Errno) {
	if report := s.st.cfg.Dialed; report != nil {
		report(s.Socket, cmp.Or(s.standIn, s.remote), errno)
	}
}

func (s tcp) received(b []byte) {
	cfg := &s.st.cfg
	switch {
	case s.state != established: // the fault Reset has ended it
		return
	case s.readShut && s.sentFIN:
		s.execute(request{kind: abort})
		s.fail(syscall.ECONNRESET)
		return
	}
	if s.tap != nil {
		s.tap.Got(cfg.Kernel.Now(), b)
	}
	if loses(s.tap) || s.intercepted(b) {
		return
	}
	s.in.write(b)
	if s.tap != nil && cfg.Reset != nil && cfg.Reset() {
		s.fail(syscall.ECONNRESET)
		return
	}
	if s.in.size >= s.receiveLimit() && !s.paused {
		s.paused = true
		cfg.Host.Pause(s.conn)
	}
	s.notify(Readable)
}

// broken handles the end of a connection by a reset or a timeout.
func (s tcp) broken(cause error) {
	s.detach()
	errno := syscall.ECONNRESET
	switch {
	case s.state == unconnected:
		return
	case cause == simnet.ErrTimedOut:
		errno = syscall.ETIMEDOUT
	case s.state == connecting:
		errno = s.refusal
	case s.gotFIN:
		errno = syscall.EPIPE
	}
	if s.state == connecting {
		s.dialed(errno)
	}
	s.fail(errno)
}

// PeerClosedWrite implements simnet.HalfCloser.
func (st *Stack) PeerClosedWrite(c net.Conn) {
	s := tcp{st.conns[c]}
	if s.Socket == nil || s.state != established || s.gotFIN {
		return
	}
	s.gotFIN = true
	s.endTap()
	if s.sentFIN {
		s.execute(request{kind: closeConn})
		s.fail(0)
		return
	}
	s.shut(ShutRead)
}

// Admits implements simnet.Transport.
func (st *Stack) Admits(f simnet.Flow) bool {
	return st.isLocal(f.To.Addr()) && st.receiver(Stream, f) != nil
}

// ResetsOnClose implements simnet.Transport.
func (st *Stack) ResetsOnClose(c net.Conn) bool {
	s := st.conns[c]
	return s != nil && tcp{s}.resetsOnClose()
}
