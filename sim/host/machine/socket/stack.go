package socket

import (
	"net/netip"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// Config describes a Stack. Only Host and Kernel are required.
type Config struct {
	Host        *simnet.Host
	Kernel      *kernel.Kernel
	Names       Names
	Incarnation int   // of the host's process, from 1; each begins at other ephemeral ports
	PortOffset  int   // makes those ports differ between hosts
	Paths       Paths // nil: the path of a unix socket is in no file system, and is free again when the socket closes

	// Detailed is for a front end that has control messages. Sockets then make them, UDP keeps a queue of errors, a unix
	// stream is charged for each write as on Linux, and no write over loopback is split. That changes runs, so it is false for
	// plans that were stored without it.
	Detailed  bool
	Caller    func() Credentials // of the process that is making a call; nil: all are zero
	WallClock func() time.Time   // nil: datagrams have no time stamps

	// HasDockerResolver, if set, reports whether the name server also answers at 127.0.0.11.
	HasDockerResolver func() bool

	// Syslog, if set, gets each datagram that is sent to /dev/log, unless a program has made that file.
	Syslog func(message []byte)

	// Deferred is for a front end whose calls do not run on the kernel's goroutine. A call then only queues what it asks
	// of the network, and the kernel's goroutine must call Socket.Flush.
	Deferred bool
	// Reprobe is called when the result of Probe may have changed. If it is nil, the stack calls Probe from kernel events.
	Reprobe func()

	// Tap returns the Tap of a TCP connection that is dialed to a port, or nil.
	Tap func(port net.Port) Tap
	// TapAccepted returns the Tap of one that is accepted on a port, or nil.
	TapAccepted func(port net.Port) Tap
	// Intercept returns the Interceptor of a TCP connection that is dialed to an address of this host.
	Intercept func() Interceptor
	StandIn   StandIn
	// Reset reports whether a reset arrives together with the bytes that a tap has just seen.
	Reset func() bool
	// Dialed is called when a TCP handshake has succeeded or failed.
	Dialed func(s *Socket, to netip.AddrPort, errno syscall.Errno)
}

// Tap observes the bytes of one connection, at the instants at which they enter and leave the network.
type Tap interface {
	Sent(at clock.Instant, b []byte)
	Got(at clock.Instant, b []byte)
	Broken(at clock.Instant)
}

// LossyTap is a Tap that can trigger a reset of its connection.
type LossyTap interface {
	Tap
	// Lost reports whether the bytes that it saw last, and all later ones, are lost to a reset at this instant.
	Lost() bool
}

func loses(t Tap) bool {
	lossy, ok := t.(LossyTap)
	return ok && lossy.Lost()
}

// Stack is the sockets of a host during one incarnation. The owner of the host must pass it NetEvent and PeerClosedWrite.
type Stack struct {
	cfg     Config
	address netip.Addr // of the host
	halted  bool

	sockets   []*Socket // that are not closed, oldest first
	lastID    uint64
	syslog    *Socket               // nil until it is used
	ports     map[portKey][]*Socket // oldest first
	lastPort  uint16                // the ephemeral port that was assigned last
	unixNames map[unixKey]*Socket
	conns     map[net.Conn]*Socket
	connected []*Socket // the values of conns, oldest first
	prober    prober
}

// NewStack returns a stack without sockets, and attaches it to the host.
func NewStack(cfg Config) *Stack {
	st := &Stack{
		cfg: cfg, lastPort: firstPort(cfg.Incarnation, cfg.PortOffset),
		ports: map[portKey][]*Socket{}, unixNames: map[unixKey]*Socket{}, conns: map[net.Conn]*Socket{},
	}
	st.address, _ = netip.ParseAddr(cfg.Host.Name()) // a host with another name has only loopback addresses
	if cfg.Reprobe == nil {
		st.prober = prober{st: st, next: clock.Never}
		st.prober.actor = cfg.Kernel.Register("keep-alive of "+cfg.Host.Name(), &st.prober)
	}
	if cfg.Detailed {
		cfg.Host.KeepLocalWritesWhole()
	}
	cfg.Host.Attach(st)
	return st
}

// Open is socket(2).
func (st *Stack) Open(family Family, typ Type) (*Socket, syscall.Errno) {
	switch {
	case family != Unix && family != Inet && family != Inet6:
		return nil, syscall.EAFNOSUPPORT
	case typ != Stream && typ != Datagram && (typ != SeqPacket || family != Unix):
		return nil, syscall.ESOCKTNOSUPPORT
	}
	return st.newSocket(family, typ), 0
}

// Pair is socketpair(2), in the family Unix.
func (st *Stack) Pair(typ Type) (a, b *Socket, errno syscall.Errno) {
	if a, errno = st.Open(Unix, typ); errno != 0 {
		return nil, nil, errno
	}
	b = st.newSocket(Unix, typ)
	join(a, b)
	a.peerCredentials, b.peerCredentials = st.caller(), st.caller()
	return a, b, 0
}

func (st *Stack) newSocket(family Family, typ Type) *Socket {
	st.lastID++
	s := &Socket{st: st, id: st.lastID, family: family, typ: typ, options: defaultOptions(family, typ), peerCredentials: noCredentials}
	s.local = netip.AddrPortFrom(family.wildcard(), 0)
	switch {
	case family == Unix:
		s.protocol = unix{s}
	case typ == Stream:
		s.protocol = tcp{s}
	default:
		s.protocol = udp{s}
	}
	st.sockets = append(st.sockets, s)
	return s
}

// Halt cuts the stack off from the network at the end of a run. Connections read end of file, new ones are refused, and
// neither the network nor a tap is called again. Every socket reports a change.
func (st *Stack) Halt() {
	st.halted = true
	clear(st.conns)
	st.connected = nil
	for _, s := range st.sockets {
		s.conn, s.tap = 0, nil
		switch t, isTCP := s.protocol.(tcp); {
		case isTCP && s.state == connecting:
			t.fail(syscall.ECONNREFUSED)
		case isTCP && s.state == established:
			s.gotFIN = true
			t.fail(0)
		default:
			s.notify(stateChange)
		}
	}
}

// Halted reports whether Halt was called.
func (st *Stack) Halted() bool { return st.halted }

// isLocal reports whether ip is an address of this host.
func (st *Stack) isLocal(ip netip.Addr) bool { return ip.IsLoopback() || ip == st.address }

func without(list []*Socket, s *Socket) []*Socket {
	if i := slices.Index(list, s); i >= 0 {
		return slices.Delete(list, i, i+1)
	}
	return list
}
