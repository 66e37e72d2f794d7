package socket

import (
	"net/netip"
	"syscall"

	"github.com/zoobreak/zoobreak/net/simnet"
)

// Interceptor reads a connection that a host has dialed to itself, and can break it between two bytes.
type Interceptor interface {
	Sent(b []byte)
	// Received returns how many of the bytes reach the program. If that is not all of them, a reset follows.
	Received(b []byte) int
}

// StandIn lets other hosts answer at a loopback port, until a program of this host listens there.
type StandIn struct {
	Port  uint16
	Hosts []netip.Addr // they take turns
	// Shadows, if set, keeps them in place once they have been dialed, so that a client finds the same service when it
	// reconnects. It is called when a program listens too late.
	Shadows func()

	dials int
}

func (s *StandIn) listens(port uint16) {
	switch {
	case port != s.Port:
	case s.dials == 0 || s.Shadows == nil:
		s.Hosts = nil
	default:
		s.Shadows()
	}
}

// forward returns the flow that a new connection has in the network.
func (st *Stack) forward(f simnet.Flow) simnet.Flow {
	s := &st.cfg.StandIn
	if len(s.Hosts) == 0 || f.To.Port() != s.Port || !f.To.Addr().IsLoopback() {
		return f
	}
	host := s.Hosts[s.dials%len(s.Hosts)]
	s.dials++
	return simnet.Flow{From: netip.AddrPortFrom(st.address, f.From.Port()), To: netip.AddrPortFrom(host, s.Port)}
}

// intercepted reports whether the connection has been reset within the bytes that have arrived.
func (s tcp) intercepted(b []byte) bool {
	if s.interceptor == nil {
		return false
	}
	n := s.interceptor.Received(b)
	if n == len(b) {
		return false
	}
	s.in.write(b[:n])
	s.execute(request{kind: abort})
	s.fail(syscall.ECONNRESET)
	return true
}
