package simnet

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/net/capture"
)

// Capture has all packets recorded from now on. It is the simulator's own, and needs hosts whose names are IPv4 addresses.
func (n *Net) Capture(r *capture.Recorder) { n.recorder = r }

var capturedKinds = [...]capture.Kind{
	bytes: capture.Data, syn: capture.SYN, synAck: capture.SYNACK, ack: capture.ACK, fin: capture.FIN, half: capture.FIN, rst: capture.RST,
}

// capturedStream is a connection as a capture shows it.
type capturedStream struct {
	number uint32
	Flow
}

// capturedAddr uses the host's own address also for loopback, which would look alike on all hosts.
func (h *Host) capturedAddr(port uint16) netip.AddrPort {
	return netip.AddrPortFrom(netip.MustParseAddr(h.name), port)
}

func (n *Net) captureSegment(e *end, s *segment) capture.ID {
	c := e.c
	if s.flag == syn {
		number, port := n.recorder.NewStream(), c.flow.From.Port()
		if port == 0 { // a plain Dial gets its port only when it arrives
			port = 1<<15 | uint16(number)
		}
		c.captured = capturedStream{number, Flow{e.host.capturedAddr(port), e.peer.host.capturedAddr(uint16(c.port))}}
	}
	p := capture.Packet{
		Kind: capturedKinds[s.flag], Stream: c.captured.number, FromDialer: e == &c.ends[0],
		From: c.captured.From, To: c.captured.To, Sent: n.k.Now(), Data: s.data,
	}
	if !p.FromDialer {
		p.From, p.To = p.To, p.From
	}
	return n.recorder.Sent(p)
}

func (n *Net) captureDatagram(from, to *Host, d Datagram) capture.ID {
	if n.recorder == nil || d.Refused {
		return 0
	}
	return n.recorder.Sent(capture.Packet{
		Kind: capture.Datagram, From: from.capturedAddr(d.From.Port()), To: to.capturedAddr(d.To.Port()), Sent: n.k.Now(), Data: d.Data,
	})
}

func (n *Net) captureArrival(id capture.ID, data []byte) {
	if id != 0 {
		n.recorder.Arrived(id, len(data), n.k.Now())
	}
}
