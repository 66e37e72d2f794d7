package pcapng

import (
	"math"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

type ipHeader struct {
	VersionAndSize, _ uint8
	Length            uint16
	_                 uint32
	TTL, Protocol     uint8
	_                 uint16 // checksums are 0, as where the network card computes them
	From, To          [4]byte
}

type tcpHeader struct {
	From, To    uint16
	Seq, Ack    uint32
	Size, Flags uint8
	Window      uint16
	_           uint32
}

type udpHeader struct{ From, To, Length, _ uint16 }

const (
	ipSize, tcpSize, udpSize = 20, 20, 8
	protocolTCP, protocolUDP = 6, 17
	maxSegment               = math.MaxUint16 - ipSize - tcpSize
)

const (
	fin = 1 << iota
	syn
	rst
	psh
	ack
)

var tcpFlags = [...]uint8{capture.Data: psh | ack, capture.SYN: syn, capture.SYNACK: syn | ack, capture.ACK: ack, capture.FIN: fin | ack, capture.RST: rst | ack}

// segments splits a write that no IP packet can hold.
func segments(p capture.Packet) (all []capture.Packet) {
	for p.Kind == capture.Data && p.Length > maxSegment {
		first, kept := p, min(len(p.Data), maxSegment)
		first.Length, first.Data = maxSegment, p.Data[:kept]
		p.Length, p.Data = p.Length-maxSegment, p.Data[kept:]
		all = append(all, first)
	}
	return append(all, p)
}

// sequences has the state of both directions of each stream, the dialer's first.
type sequences map[uint32]*[2]direction

type direction struct {
	next, delivered uint32
	closed          bool
	inFlight        []flight
}

type flight struct {
	end     uint32
	arrives clock.Instant
}

// send returns the sequence number of a segment.
func (d *direction) send(p *capture.Packet) uint32 {
	seq := d.next
	d.next += uint32(p.Length)
	switch {
	case p.Kind == capture.FIN && d.closed: // a close after a half-close
		return seq - 1
	case tcpFlags[p.Kind]&(syn|fin) != 0:
		d.next++
		d.closed = p.Kind == capture.FIN
	}
	d.inFlight = append(d.inFlight, flight{d.next, p.Arrived})
	return seq
}

// deliveredBy returns what the receiver can acknowledge at an instant.
func (d *direction) deliveredBy(at clock.Instant) uint32 {
	for len(d.inFlight) > 0 && d.inFlight[0].arrives <= at {
		d.delivered, d.inFlight = d.inFlight[0].end, d.inFlight[1:]
	}
	return d.delivered
}

// headers must be called for all packets, in their order.
func (s sequences) headers(p *capture.Packet) []byte {
	ip := ipHeader{VersionAndSize: 0x45, TTL: 64, From: p.From.Addr().As4(), To: p.To.Addr().As4()}
	if p.Kind == capture.Datagram {
		ip.Protocol, ip.Length = protocolUDP, uint16(ipSize+udpSize+p.Length)
		return append(pack(ip), pack(udpHeader{From: p.From.Port(), To: p.To.Port(), Length: uint16(udpSize + p.Length)})...)
	}
	ip.Protocol, ip.Length = protocolTCP, uint16(ipSize+tcpSize+p.Length)
	if s[p.Stream] == nil { // by the initial number Wireshark tells apart connections that have the same ports
		initial := direction{next: p.Stream << 12, delivered: p.Stream << 12}
		s[p.Stream] = &[2]direction{initial, initial}
	}
	out, in := &s[p.Stream][0], &s[p.Stream][1]
	if !p.FromDialer {
		out, in = in, out
	}
	tcp := tcpHeader{From: p.From.Port(), To: p.To.Port(), Seq: out.send(p), Size: tcpSize / 4 << 4, Flags: tcpFlags[p.Kind], Window: math.MaxUint16}
	if p.Kind != capture.SYN {
		tcp.Ack = in.deliveredBy(p.Sent)
	}
	return append(pack(ip), pack(tcp)...)
}
