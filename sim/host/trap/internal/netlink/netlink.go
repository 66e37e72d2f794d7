//go:build linux && (amd64 || arm64)

package netlink

import (
	"encoding/binary"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// The protocols that are simulated.
const (
	Route       = syscall.NETLINK_ROUTE
	Diagnostics = syscall.NETLINK_INET_DIAG
)

// Socket is a netlink socket.
type Socket struct {
	Protocol   int
	Port       uint32 // its address
	Interfaces []procfs.Interface
	Sockets    func() []socket.Status
	UID        uint32 // of all sockets
	// Basic is for stored plans: every request is a dump, there are no routes, and addresses are not filtered by family.
	Basic bool

	answers [][]byte // datagrams
}

// maxDatagram fits into the smallest buffer that programs use.
const maxDatagram = 4096

// request is one message to the kernel.
type request struct {
	syscall.NlMsghdr
	body []byte
}

func (q request) isDump() bool { return q.Flags&syscall.NLM_F_DUMP == syscall.NLM_F_DUMP }

// family returns the address family that is asked for, with which every body begins.
func (q request) family() socket.Family {
	if len(q.body) == 0 {
		return socket.Unspecified
	}
	return socket.Family(q.body[0])
}

// reply is one message from the kernel, without its header.
type reply struct {
	kind uint16
	body []byte
}

// Send answers the requests in a datagram.
func (s *Socket) Send(b []byte) (int, syscall.Errno) {
	if len(b) < syscall.NLMSG_HDRLEN {
		return 0, syscall.EINVAL
	}
	for rest := b; len(rest) >= syscall.NLMSG_HDRLEN; {
		q := request{NlMsghdr: decode[syscall.NlMsghdr](rest)}
		if q.Len < syscall.NLMSG_HDRLEN || int(q.Len) > len(rest) {
			break
		}
		q.body, rest = rest[syscall.NLMSG_HDRLEN:q.Len], rest[min(align(int(q.Len)), len(rest)):]
		s.answer(q)
	}
	return len(b), 0
}

func (s *Socket) answer(q request) {
	ask := s.askRoute
	if s.Protocol == Diagnostics {
		ask = s.askDiagnostics
	}
	if s.Basic {
		q.Flags = syscall.NLM_F_DUMP
	}
	replies, errno := ask(q)
	var flags uint16
	switch {
	case errno == 0 && q.isDump():
		replies, flags = append(replies, reply{syscall.NLMSG_DONE, make([]byte, 4)}), syscall.NLM_F_MULTI
	case errno != 0 || q.Flags&syscall.NLM_F_ACK != 0:
		replies = append(replies, reply{syscall.NLMSG_ERROR, encode(syscall.NlMsgerr{Error: -int32(errno), Msg: q.NlMsghdr})})
	}
	for i, r := range replies {
		header := syscall.NlMsghdr{Len: uint32(syscall.NLMSG_HDRLEN + len(r.body)), Type: r.kind, Flags: flags, Seq: q.Seq, Pid: s.Port}
		if i == 0 || flags == 0 || len(s.answers[len(s.answers)-1])+int(header.Len) > maxDatagram {
			s.answers = append(s.answers, nil)
		}
		last := &s.answers[len(s.answers)-1]
		*last = slices.Concat(*last, encode(header), r.body)
	}
}

// Readable reports whether an answer waits.
func (s *Socket) Readable() bool { return len(s.answers) > 0 }

// Receive returns the next datagram.
func (s *Socket) Receive(peek bool) ([]byte, syscall.Errno) {
	if !s.Readable() {
		return nil, syscall.EAGAIN
	}
	first := s.answers[0]
	if !peek {
		s.answers = s.answers[1:]
	}
	return first, 0
}

// Address returns a struct sockaddr_nl. The kernel has port 0.
func Address(port uint32) []byte {
	return encode(syscall.RawSockaddrNetlink{Family: syscall.AF_NETLINK, Pid: port})
}

func align(size int) int { return (size + 3) &^ 3 }

// encode and decode take types of a fixed size. Missing bytes are decoded as zeros.
func encode[T comparable](v T) []byte {
	b, _ := binary.Append(nil, binary.LittleEndian, v)
	return b
}

func decode[T comparable](b []byte) (v T) {
	binary.Decode(append(slices.Clip(b), make([]byte, binary.Size(v))...), binary.LittleEndian, &v)
	return v
}

func attribute(kind uint16, value []byte) []byte {
	header := encode(syscall.RtAttr{Len: uint16(syscall.SizeofRtAttr + len(value)), Type: kind})
	return slices.Concat(header, value, make([]byte, -len(value)&3))
}

// attributeOf returns the value of an attribute among those that follow a header of a size, or nil.
func attributeOf(body []byte, headerSize int, kind uint16) []byte {
	for b := body[min(headerSize, len(body)):]; len(b) >= syscall.SizeofRtAttr; {
		a := decode[syscall.RtAttr](b)
		if a.Len < syscall.SizeofRtAttr || int(a.Len) > len(b) {
			break
		}
		if a.Type == kind {
			return b[syscall.SizeofRtAttr:a.Len]
		}
		b = b[min(align(int(a.Len)), len(b)):]
	}
	return nil
}
