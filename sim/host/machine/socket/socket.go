package socket

import (
	"net/netip"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/net"
)

// Type is the type of a socket, without the flags SOCK_NONBLOCK and SOCK_CLOEXEC.
type Type int

// The types of sockets.
const (
	Stream    Type = 1
	Datagram  Type = 2
	SeqPacket Type = 5 // only in the family Unix
)

// Events is a set of poll(2) bits. They equal those of epoll.
type Events uint32

// The poll bits.
const (
	Readable   Events = 0x1
	Writable   Events = 0x4
	Error      Events = 0x8
	HangUp     Events = 0x10
	ReadHangUp Events = 0x2000

	stateChange = Readable | Writable | Error | HangUp | ReadHangUp
)

// How is the argument of shutdown(2).
type How int

// The directions of a shutdown.
const (
	ShutRead How = iota
	ShutWrite
	ShutBoth
)

// state is sk_state in Linux, with all states between the handshake and the end of a connection as one.
type state uint8

const (
	unconnected state = iota
	listening
	connecting
	established
)

// Socket is one socket. It must not be used after Close, except for Flush, Local and Ready.
type Socket struct {
	// Changed, if set, is called with the events that may have occurred: for each arrival, when there is room to send again,
	// and at each change of state. It is called from kernel events and from calls on other sockets, and must not call the stack.
	Changed func(Events)
	// Inode is the number by which the front end shows the socket; 0 until it has a descriptor.
	Inode uint64

	st       *Stack
	id       uint64
	family   Family
	typ      Type
	protocol protocol
	options  options

	state               state
	closed              bool
	readShut, writeShut bool
	err                 syscall.Errno // SO_ERROR: the next call that reports it also clears it
	in                  buffer
	backlog             fifo.Queue[*Socket] // connections that wait for Accept
	requests            fifo.Queue[request] // that wait for Flush

	// TCP and UDP.
	local, remote        netip.AddrPort
	hasPort              bool // it is in Stack.ports
	fixedAddr, fixedPort bool // Bind chose it, so it outlasts a connection

	// UDP.
	refused buffer // the queue of errors

	// TCP.
	attempt         attempt
	gotFIN, sentFIN bool
	unsent          int           // bytes in requests
	full            bool          // the network takes no more bytes
	paused          bool          // the receive buffer is full
	refusal         syscall.Errno // what a refused handshake is reported as
	conn            net.Conn      // 0: it has no end in the network
	tap             Tap

	// Unix.
	path       string
	key        unixKey // in Stack.unixNames, if path is set
	peer       *Socket
	maxBacklog int

	peerCredentials Credentials // SO_PEERCRED; a listener has its own here

	interceptor Interceptor
	standIn     netip.AddrPort // that answers in place of remote, if one does
}

// protocol is the calls that differ between TCP, UDP and unix sockets.
type protocol interface {
	bind(Addr) syscall.Errno
	listen(backlog int) syscall.Errno
	connect(Addr) syscall.Errno
	send(b []byte, to Addr, e Enclosure) (int, syscall.Errno)
	receive(b []byte, peek bool) (Message, syscall.Errno)
	shutdown(How) syscall.Errno
	release()
	ready() Events
}

// Message is the result of Receive.
type Message struct {
	N    int  // bytes copied
	Size int  // of the whole datagram; more than N if it was truncated
	From Addr // zero for TCP and for an unbound unix socket

	Control *Control // nil: there is none
}

// ID numbers the sockets of a stack, from 1.
func (s *Socket) ID() uint64 { return s.id }

// Family returns the family that the socket was opened with.
func (s *Socket) Family() Family { return s.family }

// Type returns the type that the socket was opened with.
func (s *Socket) Type() Type { return s.typ }

// Bind is bind(2).
func (s *Socket) Bind(at Addr) syscall.Errno { return s.protocol.bind(at) }

// Listen is listen(2).
func (s *Socket) Listen(backlog int) syscall.Errno {
	if s.typ == Datagram {
		return syscall.EOPNOTSUPP
	}
	return s.protocol.listen(backlog)
}

// Accept is accept(2). It also returns the peer, which Peer does not if the connection was reset meanwhile.
func (s *Socket) Accept() (*Socket, Addr, syscall.Errno) {
	switch {
	case s.typ == Datagram:
		return nil, Addr{}, syscall.EOPNOTSUPP
	case s.state != listening:
		return nil, Addr{}, syscall.EINVAL
	case fifo.Len(&s.backlog) == 0:
		return nil, Addr{}, syscall.EAGAIN
	}
	c := fifo.Pop(&s.backlog)
	if s.family != Unix {
		return c, s.family.present(c.remote), 0
	}
	s.st.wakeUnixSenders()
	return c, c.peer.Local(), 0
}

// Connect is connect(2). TCP returns EINPROGRESS; once the socket is Writable, a second Connect or SO_ERROR gives the result.
func (s *Socket) Connect(to Addr) syscall.Errno { return s.protocol.connect(to) }

// Send is sendto(2); to is zero on a connected socket. It copies the bytes that it accepts.
func (s *Socket) Send(b []byte, to Addr) (int, syscall.Errno) { return s.SendWith(b, to, Enclosure{}) }

// SendWith is sendmsg(2). On a stream, rights go with the first byte.
func (s *Socket) SendWith(b []byte, to Addr, e Enclosure) (int, syscall.Errno) {
	return s.protocol.send(b, to, e)
}

// Receive is recvfrom(2). At the end of a stream, N is 0 without an error. A datagram socket returns EAGAIN even when it is
// shut down; a blocking call must then return 0, which it can tell by ReadHangUp.
func (s *Socket) Receive(b []byte, peek bool) (Message, syscall.Errno) {
	return s.protocol.receive(b, peek)
}

// Shutdown is shutdown(2).
func (s *Socket) Shutdown(how How) syscall.Errno {
	if how < ShutRead || how > ShutBoth {
		return syscall.EINVAL
	}
	return s.protocol.shutdown(how)
}

// Close is close(2) of the last descriptor of the socket.
func (s *Socket) Close() {
	if s.closed {
		return
	}
	s.closed, s.Changed = true, nil
	s.protocol.release()
	s.st.sockets = without(s.st.sockets, s)
	s.in.discard()
}

// Local is getsockname(2).
func (s *Socket) Local() Addr {
	if s.family == Unix {
		return Addr{Family: Unix, Path: s.path}
	}
	return s.family.present(s.local)
}

// Peer is getpeername(2).
func (s *Socket) Peer() (Addr, syscall.Errno) {
	switch {
	case s.peer != nil:
		return s.peer.Local(), 0
	case s.family == Unix || s.state != established || s.remote.Port() == 0:
		return Addr{}, syscall.ENOTCONN
	}
	return s.family.present(s.remote), 0
}

// Pending is the ioctl FIONREAD.
func (s *Socket) Pending() (int, syscall.Errno) {
	switch {
	case s.state == listening:
		return 0, syscall.EINVAL
	case s.typ == Datagram:
		return s.in.firstSize(), 0
	}
	return s.in.size, 0
}

// Ready is poll(2).
func (s *Socket) Ready() Events { return s.protocol.ready() }

// commonEvents returns the poll bits that all protocols set alike.
func (s *Socket) commonEvents() (e Events) {
	if s.err != 0 || !s.refused.empty() {
		e |= Error
	}
	if s.readShut {
		e |= Readable | ReadHangUp
	}
	if s.readShut && s.writeShut {
		e |= HangUp
	}
	if !s.in.empty() || fifo.Len(&s.backlog) > 0 {
		e |= Readable
	}
	return e
}

func (s *Socket) notify(e Events) {
	if s.Changed != nil {
		s.Changed(e)
	}
}

func (s *Socket) takeError() (errno syscall.Errno) {
	errno, s.err = s.err, 0
	return errno
}

// shut records a shutdown.
func (s *Socket) shut(how How) {
	s.readShut = s.readShut || how != ShutWrite
	s.writeShut = s.writeShut || how != ShutRead
	s.notify(stateChange)
}
