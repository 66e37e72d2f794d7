package socket

import (
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/net/simnet"
)

// udp is the calls on a UDP socket.
type udp struct{ *Socket }

// The largest payloads of a datagram.
const (
	maxPayload4 = 65507
	maxPayload6 = 65527
)

func (s udp) bind(at Addr) syscall.Errno { return s.bindIP(at) }

func (udp) listen(int) syscall.Errno { return syscall.EOPNOTSUPP }

func (s udp) connect(to Addr) syscall.Errno {
	if to.Family == Unspecified {
		s.state = unconnected
		s.forgetRoute()
		if !s.fixedPort {
			s.releasePort()
			s.local = netip.AddrPortFrom(s.local.Addr(), 0)
		}
		return 0
	}
	if s.autobind() != 0 {
		return syscall.EAGAIN
	}
	f, errno := s.route(to)
	if errno == 0 {
		s.state, s.local, s.remote = established, f.From, f.To
	}
	return errno
}

func (s udp) send(b []byte, to Addr, e Enclosure) (int, syscall.Errno) {
	if s.autobind() != 0 {
		return 0, syscall.EAGAIN
	}
	f, errno := s.flowTo(to)
	switch {
	case errno != 0:
		return 0, errno
	case len(b) > maxPayload6 || len(b) > maxPayload4 && f.To.Addr().Is4():
		return 0, syscall.EMSGSIZE
	case s.err != 0:
		return 0, s.takeError()
	case s.writeShut:
		return 0, syscall.EPIPE
	}
	if source := e.Source.Unmap(); source.IsValid() && !source.IsUnspecified() {
		if !s.st.isLocal(source) || source.Is4() != f.To.Addr().Is4() || source.IsLoopback() && !s.st.isLocal(f.To.Addr()) {
			return 0, syscall.EINVAL
		}
		f.From = netip.AddrPortFrom(source, f.From.Port())
	}
	s.submit(request{kind: sendDatagram, flow: f, data: slices.Clone(b)})
	return len(b), 0
}

func (s udp) flowTo(to Addr) (simnet.Flow, syscall.Errno) {
	switch {
	case to.Family == Unspecified && s.state == established:
		return simnet.Flow{From: s.local, To: s.remote}, 0
	case to.Family == Unspecified:
		return simnet.Flow{}, syscall.EDESTADDRREQ
	}
	f, errno := s.route(to)
	if errno == 0 && f.To.Port() == 0 {
		errno = syscall.EINVAL
	}
	return f, errno
}

func (s udp) receive(b []byte, peek bool) (Message, syscall.Errno) {
	switch {
	case s.err != 0:
		return Message{}, s.takeError()
	case s.in.empty():
		return Message{}, syscall.EAGAIN
	}
	m, e := s.in.pop(b, peek)
	m.Control = s.control(e)
	return m, 0
}

func (s udp) shutdown(how How) syscall.Errno {
	if s.shut(how); s.state != established {
		return syscall.ENOTCONN
	}
	return 0
}

func (s udp) release() { s.releasePort() }

func (s udp) ready() Events { return s.commonEvents() | Writable }

// sendDatagram drops a datagram to an address that no host has, which includes broadcast and multicast addresses.
func (st *Stack) sendDatagram(d simnet.Datagram) {
	if st.isNameServer(d.To) {
		st.answerQuery(d)
	} else if target, errno := st.hostAt(d.To.Addr()); errno == 0 {
		st.cfg.Host.SendDatagram(target, d, 0)
	}
}

// Deliver implements simnet.Transport.
func (st *Stack) Deliver(d simnet.Datagram) bool {
	if d.Refused {
		if s := st.receiver(Datagram, simnet.Flow{From: d.To, To: d.From}); s != nil {
			udp{s}.portUnreachable(d)
		}
		return true
	}
	s := st.receiver(Datagram, d.Flow)
	if s != nil && s.in.charged() <= s.options.receiveBuffer {
		e := envelope{to: d.To.Addr(), arrived: s.arrival()}
		s.in.push(message{envelope: e, data: d.Data, from: s.family.present(d.From), overhead: messageOverhead})
		s.notify(Readable)
	}
	return s != nil
}

func (s udp) portUnreachable(d simnet.Datagram) {
	detailed := s.st.cfg.Detailed
	wanted := s.options.receiveErrors
	if detailed && d.To.Addr().Is6() {
		wanted = s.enabled(ipv6ReceiveError)
	}
	if wanted && detailed && s.refused.charged() <= s.options.receiveBuffer {
		s.refused.push(message{from: s.family.present(d.To), overhead: messageOverhead})
	}
	if wanted || s.state == established {
		s.err = syscall.ECONNREFUSED
		s.notify(Error)
	}
}
