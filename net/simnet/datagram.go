package simnet

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net/capture"
)

// Datagram is a UDP packet.
type Datagram struct {
	Flow
	Data []byte
	// Refused marks the ICMP message "port unreachable". Flow is that of the datagram that no socket took.
	Refused bool
}

// flight is a datagram on its way.
type flight struct {
	Datagram
	from, to *Host
	sent     clock.Instant
	id       capture.ID
}

// With Mix(p), p in faultScale datagrams between two hosts are lost, as many are duplicated, and as many are late.
const faultScale = 1000

// maxLateness bounds the extra delay of a late datagram. Later ones overtake it.
const maxLateness = 200 * time.Millisecond

// SendDatagram sends d to a host after the given time, and takes ownership of its data. Each datagram has its own latency,
// so they can arrive out of order. One that meets a blocked link or a host without power is lost.
func (h *Host) SendDatagram(to *Host, d Datagram, after time.Duration) {
	n, l := h.net, h.net.link(h, to)
	l.datagrams++
	key := n.noise.Key().Of("datagram").Of(h.name).Of(to.name).Int(l.datagrams)
	left := n.depart(l, len(d.Data)).Add(after)
	f := flight{d, h, to, left, n.captureDatagram(h, to, d)}
	if h == to { // loopback is reliable and keeps the order
		n.launch(f, left.Add(n.latency.Min))
		return
	}
	if key.Of("lost").Chance(n.mixed, faultScale) {
		return
	}
	at := left.Add(n.spread(key) + l.extra())
	late := at.Add(time.Duration(key.Of("lateness").Below(uint64(maxLateness))))
	switch {
	case key.Of("duplicated").Chance(n.mixed, faultScale):
		n.launch(f, late)
	case key.Of("late").Chance(n.mixed, faultScale):
		at = late
	}
	n.launch(f, at)
}

func (n *Net) launch(f flight, at clock.Instant) {
	n.launched++
	n.flights[n.launched] = f
	n.k.At(at, n.actor, datagramArrives, n.launched)
}

// land delivers a datagram, or tells its sender that the port is closed.
func (n *Net) land(id uint64) {
	f := n.flights[id]
	delete(n.flights, id)
	if l := n.link(f.from, f.to); len(l.blocks) > 0 {
		l.count(1)
		return
	}
	if !f.to.powered {
		return
	}
	n.k.Fold(rng.HashBytes(f.Data))
	switch taken := f.to.transport != nil && f.to.transport.Deliver(f.Datagram); {
	case f.Refused:
	case taken:
		n.captureArrival(f.id, f.Data)
		n.noteDelivery(f.from, f.to, f.sent)
	default:
		f.to.SendDatagram(f.from, Datagram{Flow: f.Flow, Refused: true}, 0)
	}
}

// obstacle returns why the datagram is lost if it arrives now, or "".
func (n *Net) obstacle(f flight) string {
	switch {
	case len(n.link(f.from, f.to).blocks) > 0:
		return "link blocked"
	case !f.to.powered:
		return "no power"
	}
	return ""
}

func (n *Net) describeDatagram(f flight) string {
	line := fmt.Sprintf("%s -> %s UDP port %d: %d bytes", f.from.name, f.to.name, f.To.Port(), len(f.Data))
	if f.Refused {
		line = fmt.Sprintf("%s -> %s UDP port %d is unreachable", f.from.name, f.to.name, f.To.Port())
	}
	if why := n.obstacle(f); why != "" {
		return line + ", lost: " + why
	}
	return fmt.Sprintf("%s, sent at %s", line, f.sent)
}
