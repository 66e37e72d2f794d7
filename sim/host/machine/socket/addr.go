package socket

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"strings"
	"syscall"
)

// Family is an address family.
type Family int

// The address families.
const (
	Unspecified Family = 0
	Unix        Family = 1
	Inet        Family = 2
	Inet6       Family = 10
)

// Addr is a socket address. The zero value is no address.
type Addr struct {
	Family Family
	IP     netip.AddrPort // of Inet and Inet6; in Inet6, an IPv4 address is v4-mapped
	Path   string         // of Unix; an abstract name begins with a zero byte, and an unbound socket has none
}

// IPAddr returns the address in the family of ip.
func IPAddr(ip netip.AddrPort) Addr {
	if ip.Addr().Is4() {
		return Addr{Family: Inet, IP: ip}
	}
	return Addr{Family: Inet6, IP: ip}
}

func (a Addr) String() string {
	switch {
	case a.Family != Unix:
		return a.IP.String()
	case a.abstract():
		return "@" + a.Path[1:]
	}
	return a.Path
}

func (a Addr) abstract() bool { return strings.HasPrefix(a.Path, "\x00") }

// Sizes of struct sockaddr_in, sockaddr_in6 (without and with its scope) and sockaddr_un.
const (
	sizeInet     = 16
	minSizeInet6 = 24
	sizeInet6    = 28
	sizeUnix     = 110
)

// ParseSockaddr decodes a struct sockaddr of a little-endian machine.
func ParseSockaddr(b []byte) (Addr, syscall.Errno) {
	if len(b) < 2 {
		return Addr{}, syscall.EINVAL
	}
	a := Addr{Family: Family(binary.LittleEndian.Uint16(b))}
	switch {
	case a.Family == Unspecified:
	case a.Family == Inet && len(b) >= sizeInet:
		a.IP = netip.AddrPortFrom(netip.AddrFrom4([4]byte(b[4:8])), binary.BigEndian.Uint16(b[2:]))
	case a.Family == Inet6 && len(b) >= minSizeInet6:
		a.IP = netip.AddrPortFrom(netip.AddrFrom16([16]byte(b[8:24])), binary.BigEndian.Uint16(b[2:]))
	case a.Family == Unix && len(b) <= sizeUnix:
		path := b[2:]
		if end := bytes.IndexByte(path, 0); end > 0 {
			path = path[:end]
		}
		a.Path = string(path)
	case a.Family == Inet || a.Family == Inet6 || a.Family == Unix:
		return Addr{}, syscall.EINVAL
	default:
		return Addr{}, syscall.EAFNOSUPPORT
	}
	return a, 0
}

// Sockaddr is the inverse of ParseSockaddr. It is empty for the zero Addr.
func (a Addr) Sockaddr() []byte {
	b := binary.LittleEndian.AppendUint16(nil, uint16(a.Family))
	switch a.Family {
	case Inet:
		b = binary.BigEndian.AppendUint16(b, a.IP.Port())
		b = append(b, a.IP.Addr().AsSlice()...)
		return append(b, make([]byte, sizeInet-len(b))...)
	case Inet6:
		b = append(binary.BigEndian.AppendUint16(b, a.IP.Port()), 0, 0, 0, 0)
		b = append(b, a.IP.Addr().AsSlice()...)
		return append(b, make([]byte, sizeInet6-len(b))...)
	case Unix:
		if b = append(b, a.Path...); a.Path != "" && !a.abstract() {
			b = append(b, 0)
		}
		return b
	}
	return nil
}

var loopback4 = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// unmap returns the form in which sockets keep addresses: IPv4 is never v4-mapped.
func unmap(ip netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(ip.Addr().Unmap().WithZone(""), ip.Port())
}

// present is the inverse of unmap: it returns ip as a socket of the family reports it.
func (f Family) present(ip netip.AddrPort) Addr {
	if f == Inet6 {
		ip = netip.AddrPortFrom(netip.AddrFrom16(ip.Addr().As16()), ip.Port())
	}
	return Addr{Family: f, IP: ip}
}

func (f Family) wildcard() netip.Addr {
	if f == Inet6 {
		return netip.IPv6Unspecified()
	}
	return netip.IPv4Unspecified()
}
