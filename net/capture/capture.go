package capture

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/clock"
)

// Capture is the traffic of one run.
type Capture struct {
	Hosts   []Host   `json:"hosts"`
	Omitted int      `json:"omitted,omitempty"` // packets before the first one and after the last
	Packets []Packet `json:"-"`                 // in the order in which they were sent
}

// Host is a machine of the run.
type Host struct {
	Addr    netip.Addr `json:"addr"`
	Name    string     `json:"name"`
	Process int        `json:"process"` // as in history.Op.Client; 0 for all of the simulator's own hosts
	// Secret says that the host may know a secret of the user, so the packets from and to it have no Data.
	Secret bool `json:"secret,omitempty"`
}

// Kind is the kind of a Packet.
type Kind uint8

// The kinds. All but Datagram belong to TCP.
const (
	Data Kind = iota
	SYN
	SYNACK
	ACK // ends the handshake
	FIN
	RST
	Datagram
)

// Packet is a TCP segment or a UDP datagram. One that a partition holds back appears once, and arrives late.
type Packet struct {
	Kind       Kind
	FromDialer bool
	Stream     uint32 // the number of its connection, from 1; 0 for a datagram
	From, To   netip.AddrPort
	Sent       clock.Instant
	Arrived    clock.Instant // at an open socket; clock.Never if it did not
	Length     int           // of the payload
	Data       []byte        // the payload, unless a host is Secret
}

// overhead is about what a packet takes besides its payload, in memory and in a file.
const overhead = 128

func (p *Packet) size() int { return overhead + len(p.Data) }

// HideSecrets removes the payloads from and to the hosts that are Secret. Mask alone would miss a secret that they
// compress or hash.
func (c *Capture) HideSecrets() {
	secret := map[netip.Addr]bool{}
	for _, h := range c.Hosts {
		secret[h.Addr] = h.Secret
	}
	for i := range c.Packets {
		if p := &c.Packets[i]; secret[p.From.Addr()] || secret[p.To.Addr()] {
			p.Data = nil
		}
	}
}

// Cut leaves at most so many bytes. It drops the packets after an instant from the end, and then the oldest.
func (c *Capture) Cut(bytes int, keepUntil clock.Instant) {
	for i := range c.Packets {
		bytes -= c.Packets[i].size()
	}
	for ; bytes < 0; c.Omitted++ {
		if last := len(c.Packets) - 1; c.Packets[last].Sent > keepUntil {
			bytes += c.Packets[last].size()
			c.Packets = c.Packets[:last]
		} else {
			bytes += c.Packets[0].size()
			c.Packets = c.Packets[1:]
		}
	}
}
