//go:build linux && (amd64 || arm64)

package netlink

import (
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// askRoute lists links, addresses and routes. Every other table is empty.
func (s *Socket) askRoute(q request) ([]reply, syscall.Errno) {
	const operation, get = 3, 2 // the low bits of a type
	switch {
	case q.Type == syscall.RTM_GETLINK:
		return s.links(q)
	case q.Type == syscall.RTM_GETADDR:
		return s.addresses(q.family()), 0
	case s.Basic:
	case q.Type&operation != get:
		return nil, syscall.EPERM
	case q.Type == syscall.RTM_GETROUTE:
		return s.routes(q)
	case !q.isDump():
		return nil, syscall.EOPNOTSUPP
	}
	return nil, 0
}

// Link returns the hardware type and the flags of an interface.
func Link(i procfs.Interface) (kind uint16, flags uint32) {
	const up = syscall.IFF_UP | syscall.IFF_RUNNING
	if i.Loopback {
		return syscall.ARPHRD_LOOPBACK, up | syscall.IFF_LOOPBACK
	}
	return syscall.ARPHRD_ETHER, up | syscall.IFF_BROADCAST
}

func (s *Socket) links(q request) (all []reply, errno syscall.Errno) {
	const stateUp = 6
	index, name := decode[syscall.IfInfomsg](q.body).Index, attributeOf(q.body, syscall.SizeofIfInfomsg, syscall.IFLA_IFNAME)
	for _, i := range s.Interfaces {
		if !q.isDump() && int(index) != i.Index && string(name) != i.Name+"\x00" {
			continue
		}
		kind, flags := Link(i)
		body := slices.Concat(encode(syscall.IfInfomsg{Type: kind, Index: int32(i.Index), Flags: flags}),
			attribute(syscall.IFLA_IFNAME, []byte(i.Name+"\x00")), attribute(syscall.IFLA_MTU, encode(int32(i.MTU))), attribute(syscall.IFLA_ADDRESS, i.Hardware[:]))
		if !s.Basic {
			body = slices.Concat(body, attribute(syscall.IFLA_TXQLEN, encode(int32(0))), attribute(syscall.IFLA_OPERSTATE, []byte{stateUp}))
		}
		all = append(all, reply{syscall.RTM_NEWLINK, body})
	}
	if len(all) == 0 {
		return nil, syscall.ENODEV
	}
	return all, 0
}

func (s *Socket) addresses(family socket.Family) (all []reply) {
	for _, i := range s.Interfaces {
		for _, p := range i.Addresses {
			header := syscall.IfAddrmsg{Family: syscall.AF_INET, Prefixlen: uint8(p.Bits()), Index: uint32(i.Index)}
			if !s.Basic {
				header.Flags = syscall.IFA_F_PERMANENT
			}
			if i.Loopback && !s.Basic {
				header.Scope = syscall.RT_SCOPE_HOST
			}
			attributes := attribute(syscall.IFA_ADDRESS, p.Addr().AsSlice())
			if p.Addr().Is6() {
				header.Family = syscall.AF_INET6
			} else {
				attributes = slices.Concat(attributes, attribute(syscall.IFA_LOCAL, p.Addr().AsSlice()), attribute(syscall.IFA_LABEL, []byte(i.Name+"\x00")))
			}
			if s.Basic && p.Addr().Is4() || !s.Basic && (family == socket.Unspecified || family == socket.Family(header.Family)) {
				all = append(all, reply{syscall.RTM_NEWADDR, append(encode(header), attributes...)})
			}
		}
	}
	return all
}

// routes lists the main table, or finds the route to one IPv4 address.
func (s *Socket) routes(q request) ([]reply, syscall.Errno) {
	eth := s.Interfaces[socket.EthernetInterface-1]
	to, _ := netip.AddrFromSlice(attributeOf(q.body, syscall.SizeofRtMsg, syscall.RTA_DST))
	switch {
	case q.isDump() && q.family() != socket.Unspecified && q.family() != socket.Inet:
		return nil, 0
	case q.isDump():
		return []reply{route(netip.PrefixFrom(netip.IPv4Unspecified(), 0), eth), route(eth.Addresses[0].Masked(), eth)}, 0
	case !to.Is4():
		return nil, syscall.ENETUNREACH
	}
	return []reply{route(netip.PrefixFrom(to, 32), s.Interfaces[socket.InterfaceOf(to)-1])}, 0
}

func route(to netip.Prefix, through procfs.Interface) reply {
	header := syscall.RtMsg{Family: syscall.AF_INET, Dst_len: uint8(to.Bits()), Table: syscall.RT_TABLE_MAIN, Protocol: syscall.RTPROT_BOOT, Type: syscall.RTN_UNICAST}
	own := through.Addresses[0]
	attributes := slices.Concat(attribute(syscall.RTA_OIF, encode(int32(through.Index))), attribute(syscall.RTA_PREFSRC, own.Addr().AsSlice()))
	if to.Bits() > 0 {
		attributes = append(attributes, attribute(syscall.RTA_DST, to.Addr().AsSlice())...)
	}
	if own.Contains(to.Addr()) {
		header.Scope = syscall.RT_SCOPE_LINK
	} else {
		attributes = append(attributes, attribute(syscall.RTA_GATEWAY, procfs.Gateway.AsSlice())...)
	}
	return reply{syscall.RTM_NEWROUTE, append(encode(header), attributes...)}
}
