package guest

import (
	"errors"
	"fmt"
	stdnet "net"
	"net/netip"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// socketTypes has the networks of package net that are simulated.
var socketTypes = map[string]socket.Type{
	"tcp": socket.Stream, "tcp4": socket.Stream, "tcp6": socket.Stream,
	"udp": socket.Datagram, "udp4": socket.Datagram, "udp6": socket.Datagram,
	"unix": socket.Stream, "unixgram": socket.Datagram, "unixpacket": socket.SeqPacket,
}

func isTCP(network string) bool  { return strings.HasPrefix(network, "tcp") }
func isUnix(network string) bool { return strings.HasPrefix(network, "unix") }

// errNotSimulated refuses a network or a function by name, and records that limit.
func (p *Process) errNotSimulated(what string) error {
	p.refused("use "+what, withoutItRemedy)
	return fmt.Errorf("zoobreak does not simulate %s: %w", what, errors.ErrUnsupported)
}

// address is an address as the program wrote it, for errors.
type address struct{ network, text string }

func (a address) Network() string { return a.network }
func (a address) String() string  { return a.text }

// netAddr returns a in the type that package net has for the network, or nil if a is zero.
func netAddr(network string, a socket.Addr) stdnet.Addr {
	switch {
	case a.Family == socket.Unspecified:
		return nil
	case a.Family == socket.Unix && a.Path == "":
		return &stdnet.UnixAddr{Net: network, Name: "@"} // as package syscall shows an unbound socket
	case a.Family == socket.Unix:
		return &stdnet.UnixAddr{Net: network, Name: a.String()}
	case isTCP(network):
		return stdnet.TCPAddrFromAddrPort(a.IP)
	}
	return stdnet.UDPAddrFromAddrPort(a.IP)
}

// endpoint returns the IP address and port of a, if it has them. IPv4 is never v4-mapped, and a missing IP stays invalid.
func endpoint(a stdnet.Addr) (ip netip.AddrPort, ok bool) {
	numeric, ok := a.(interface{ AddrPort() netip.AddrPort })
	if ok {
		ip = numeric.AddrPort()
	}
	return netip.AddrPortFrom(ip.Addr().Unmap(), ip.Port()), ok
}

// socketAddr is the inverse of netAddr. A missing IP is the wildcard of the family.
func socketAddr(family socket.Family, a stdnet.Addr) socket.Addr {
	if u, ok := a.(*stdnet.UnixAddr); ok {
		return unixAddr(u.Name)
	}
	ip, ok := endpoint(a)
	switch {
	case !ok:
		return socket.Addr{}
	case ip.Addr().IsValid():
	case family == socket.Inet6:
		ip = netip.AddrPortFrom(netip.IPv6Unspecified(), ip.Port())
	default:
		ip = netip.AddrPortFrom(netip.IPv4Unspecified(), ip.Port())
	}
	if family == socket.Inet6 {
		ip = netip.AddrPortFrom(netip.AddrFrom16(ip.Addr().As16()), ip.Port())
	}
	return socket.IPAddr(ip)
}

// unixAddr reads a leading "@" as package net does: the name is abstract.
func unixAddr(name string) socket.Addr {
	if rest, abstract := strings.CutPrefix(name, "@"); abstract {
		name = "\x00" + rest
	}
	return socket.Addr{Family: socket.Unix, Path: name}
}

// familyFor returns the family of a socket with these addresses, of which either may be nil. One that only listens, and
// at no particular IP, takes both IPv4 and IPv6.
func familyFor(network string, local, remote stdnet.Addr) (family socket.Family, v6Only bool) {
	l, _ := endpoint(local)
	r, _ := endpoint(remote)
	switch {
	case isUnix(network):
		return socket.Unix, false
	case l.Addr().Is6() || r.Addr().Is6():
		return socket.Inet6, remote == nil
	case remote == nil && !l.Addr().IsValid():
		return socket.Inet6, false
	}
	return socket.Inet, false
}
