package socket

import (
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// portKey is a TCP or a UDP port.
type portKey struct {
	typ  Type
	port uint16
}

// The default of net.ipv4.ip_local_port_range.
const (
	minEphemeral = 32768
	maxEphemeral = 60999
)

// firstPort returns the port after which an incarnation begins to assign ephemeral ones.
func firstPort(incarnation, offset int) uint16 {
	return uint16(40000 + (offset+max(incarnation-1, 0)*1009)%10000)
}

// bindIP is bind for TCP and UDP.
func (s *Socket) bindIP(at Addr) syscall.Errno {
	ip := unmap(at.IP)
	switch {
	case s.family == Inet6 && at.Family == Inet:
		return syscall.EINVAL // the address is too short
	case s.family != at.Family:
		return syscall.EAFNOSUPPORT
	}
	foreign := !ip.Addr().IsUnspecified() && !s.st.isLocal(ip.Addr())
	switch {
	case foreign && s.family == Inet:
		return syscall.EADDRNOTAVAIL
	case s.state != unconnected || s.hasPort || s.v6Only() && ip.Addr().Is4():
		return syscall.EINVAL
	case foreign:
		return syscall.EADDRNOTAVAIL
	}
	before := s.local
	s.local = ip
	if errno := s.takePort(ip.Port()); errno != 0 {
		s.local = netip.AddrPortFrom(s.family.wildcard(), before.Port())
		return errno
	}
	if ip.Addr() == netip.IPv6Loopback() {
		s.options.v6Only = true
	}
	s.fixedAddr, s.fixedPort = ip.Addr() != s.family.wildcard(), ip.Port() != 0
	return 0
}

// takePort binds the socket to a port at its local address. Port 0 is the next free ephemeral one.
func (s *Socket) takePort(port uint16) syscall.Errno {
	if port == 0 {
		port = s.st.freePort(s.typ)
	}
	if port == 0 || s.conflictsAt(port) {
		return syscall.EADDRINUSE
	}
	s.local = netip.AddrPortFrom(s.local.Addr(), port)
	s.holdPort()
	return 0
}

// autobind gives a port to a socket that has none.
func (s *Socket) autobind() syscall.Errno {
	if s.hasPort {
		return 0
	}
	return s.takePort(0)
}

func (s *Socket) portKey() portKey { return portKey{s.typ, s.local.Port()} }

func (s *Socket) holdPort() {
	s.hasPort = true
	s.st.ports[s.portKey()] = append(s.st.ports[s.portKey()], s)
}

func (s *Socket) releasePort() {
	if !s.hasPort {
		return
	}
	s.hasPort = false
	if rest := without(s.st.ports[s.portKey()], s); len(rest) > 0 {
		s.st.ports[s.portKey()] = rest
	} else {
		delete(s.st.ports, s.portKey())
	}
}

// freePort returns 0 if all ephemeral ports are in use.
func (st *Stack) freePort(typ Type) uint16 {
	for range maxEphemeral - minEphemeral + 1 {
		if st.lastPort++; st.lastPort > maxEphemeral {
			st.lastPort = minEphemeral
		}
		if len(st.ports[portKey{typ, st.lastPort}]) == 0 {
			return st.lastPort
		}
	}
	return 0
}

// conflictsAt reports whether another socket keeps s from using the port.
func (s *Socket) conflictsAt(port uint16) bool {
	return slices.ContainsFunc(s.st.ports[portKey{s.typ, port}], func(o *Socket) bool {
		shared := s.options.reuseAddr && o.options.reuseAddr && o.state != listening || s.options.reusePort && o.options.reusePort
		return o != s && !shared && s.overlaps(o)
	})
}

func (s *Socket) overlaps(o *Socket) bool {
	if s.family == Inet && s.local.Addr().IsUnspecified() {
		return !o.v6Only() // even if o has since connected over IPv6
	}
	return s.covers(o.local.Addr()) || o.covers(s.local.Addr())
}

// covers reports whether the socket's local address includes ip.
func (s *Socket) covers(ip netip.Addr) bool {
	own := s.local.Addr()
	if !own.IsUnspecified() {
		return own == ip
	}
	return own.Is4() == ip.Is4() || own.Is6() && !s.v6Only()
}

func (s *Socket) v6Only() bool { return s.family == Inet6 && s.options.v6Only }

// receiver returns the listener or the UDP socket that gets a flow, or nil. The most specific one wins, and among equals
// the newest, unless they share the port by SO_REUSEPORT.
func (st *Stack) receiver(typ Type, f simnet.Flow) *Socket {
	var best []*Socket
	top := 0
	for _, s := range st.ports[portKey{typ, f.To.Port()}] {
		switch score := s.match(f); {
		case score > top:
			best, top = append(best[:0], s), score
		case score == top && score > 0:
			best = append(best, s)
		}
	}
	if len(best) == 0 {
		return nil
	}
	if newest := best[len(best)-1]; len(best) == 1 || !newest.options.reusePort {
		return newest
	}
	return best[rng.HashString(f.From.String())%uint64(len(best))]
}

// match returns how specifically the socket is bound to a flow; 0 if it does not receive it.
func (s *Socket) match(f simnet.Flow) (score int) {
	connected := s.state == established
	if s.typ == Stream && s.state != listening || connected && s.remote != f.From || !s.covers(f.To.Addr()) {
		return 0
	}
	score = 1
	if s.family == Inet {
		score++
	}
	if connected {
		score += 2
	}
	if !s.local.Addr().IsUnspecified() {
		score += 4
	}
	return score
}

// route returns the addresses of the packets that the socket sends to an address. The source lacks its port if the socket has none.
func (s *Socket) route(to Addr) (simnet.Flow, syscall.Errno) {
	switch {
	case s.family == Inet6 && to.Family == Inet && s.typ == Stream:
		return simnet.Flow{}, syscall.EINVAL // the address is too short
	case s.family == Inet && to.Family != Inet, to.Family != Inet && to.Family != Inet6:
		return simnet.Flow{}, syscall.EAFNOSUPPORT
	}
	src, dst := s.local.Addr(), unmap(to.IP).Addr()
	switch {
	case !dst.IsUnspecified():
	case dst.Is6() && (src.Is6() || s.family == Inet):
		dst = netip.IPv6Loopback()
	case dst.Is4() && src.Is4() && !src.IsUnspecified():
		dst = src
	default:
		dst = loopback4
	}
	switch {
	case dst.Is6() && src.Is4():
		return simnet.Flow{}, syscall.EAFNOSUPPORT
	case dst.Is6() && !dst.IsLoopback(), dst.Is4() && !s.covers(netip.IPv4Unspecified()) && src.Is6():
		return simnet.Flow{}, syscall.ENETUNREACH
	case src.IsLoopback() && !s.st.isLocal(dst):
		return simnet.Flow{}, syscall.EINVAL
	case !src.IsUnspecified():
	case dst.Is6():
		src = dst
	case dst.IsLoopback():
		src = loopback4
	default:
		src = s.st.address
	}
	return simnet.Flow{From: netip.AddrPortFrom(src, s.local.Port()), To: netip.AddrPortFrom(dst, to.IP.Port())}, 0
}

// forgetRoute undoes what connect did to the socket's addresses.
func (s *Socket) forgetRoute() {
	s.remote = netip.AddrPort{}
	if !s.fixedAddr {
		s.local = netip.AddrPortFrom(s.family.wildcard(), s.local.Port())
	}
}
