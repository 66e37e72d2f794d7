//go:build linux && (amd64 || arm64)

package netlink

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

const byFamily = 20 // SOCK_DIAG_BY_FAMILY

// query is how struct inet_diag_req_v2 and struct unix_diag_req begin.
type query struct {
	Family, Protocol uint8
	_                uint16
	States           uint32 // a bit for each
}

// askDiagnostics lists the sockets of a family and protocol. It ignores filters by address, which ss applies again by itself.
func (s *Socket) askDiagnostics(q request) (all []reply, errno syscall.Errno) {
	if q.Type != byFamily || !q.isDump() {
		return nil, syscall.EOPNOTSUPP
	}
	asked := decode[query](q.body)
	typ := map[uint8]socket.Type{syscall.IPPROTO_TCP: socket.Stream, syscall.IPPROTO_UDP: socket.Datagram}[asked.Protocol]
	for _, d := range s.Sockets() {
		switch {
		case d.Family != q.family() || asked.States>>d.State&1 == 0 || !d.Listed():
		case d.Family == socket.Unix:
			all = append(all, reply{byFamily, describeUnix(d)})
		case d.Type == typ:
			all = append(all, reply{byFamily, s.describeIP(d)})
		}
	}
	return all, 0
}

// describeIP returns a struct inet_diag_msg with its attributes.
func (s *Socket) describeIP(d socket.Status) []byte {
	const v6Only = 11
	padded := func(a netip.AddrPort) []byte { return append(a.Addr().AsSlice(), make([]byte, 12)...)[:16] }
	b := []byte{byte(d.Family), byte(d.State), 0, 0}
	b = binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16(b, d.Local.Port()), d.Remote.Port())
	inode := uint32(d.Inode)
	// The interface, the cookie, the timer, the queues, the owner and the inode.
	b = slices.Concat(b, padded(d.Local), padded(d.Remote), encode([...]uint32{0, inode, 0, 0, uint32(d.ReceiveQueue), uint32(d.SendQueue), s.UID, inode}))
	if d.Family == socket.Inet6 {
		b = append(b, attribute(v6Only, encode(d.V6Only))...)
	}
	return b
}

// describeUnix returns a struct unix_diag_msg with its attributes.
func describeUnix(d socket.Status) []byte {
	const name, peer, queues = 0, 2, 4
	inode := uint32(d.Inode)
	b := append([]byte{byte(d.Family), byte(d.Type), byte(d.State), 0}, encode([...]uint32{inode, inode, 0})...)
	if d.Path != "" {
		b = append(b, attribute(name, socket.Addr{Family: socket.Unix, Path: d.Path}.Sockaddr()[2:])...)
	}
	if d.PeerInode != 0 {
		b = append(b, attribute(peer, encode(uint32(d.PeerInode)))...)
	}
	return append(b, attribute(queues, encode([...]uint32{uint32(d.ReceiveQueue), uint32(d.SendQueue)}))...)
}
