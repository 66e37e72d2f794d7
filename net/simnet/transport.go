package simnet

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/net"
)

// Flow is the two addresses in the packets of a connection or a datagram. They need not be the names of the two hosts:
// a host also has loopback addresses.
type Flow struct{ From, To netip.AddrPort }

// Transport is the socket layer of a host that runs a guest. The built-in servers and clients need none.
//
// Its connections close as on Linux. When the peer closes, the owner gets PeerClosedWrite and the connection stays open;
// bytes sent after that are answered with a reset.
type Transport interface {
	// Admits reports whether a socket listens for the flow.
	Admits(Flow) bool
	// ResetsOnClose reports whether closing c sends a reset, for example because it has unread bytes.
	ResetsOnClose(c net.Conn) bool
	// Deliver reports whether a socket is bound to the datagram's destination.
	Deliver(Datagram) bool
}

// Attach sets the host's socket layer, until its process is killed or it loses power.
func (h *Host) Attach(t Transport) { h.transport = t }

// Peer returns the host of this network that has the name, or nil.
func (h *Host) Peer(name string) *Host { return h.net.byName[name] }

// Connect is Dial for a Transport, which chooses the addresses that both ends see.
func (h *Host) Connect(to *Host, f Flow) net.Conn {
	port := net.Port(f.To.Port())
	c := h.net.connect(h, to, net.MakeAddr(to.name, port), port)
	c.flow, c.ends[0].socket = f, true
	h.connected = h.connected || to != h
	return h.net.dial(&c.ends[0])
}

// HasConnected reports whether the host with the name has ever called Connect for another host.
func (n *Net) HasConnected(name string) bool {
	h := n.byName[name]
	return h != nil && h.connected
}

// Flow returns the addresses of a connection, from the dialer to the listener.
func (h *Host) Flow(c net.Conn) Flow {
	if e := h.end(c); e != nil {
		return e.c.flow
	}
	return Flow{}
}

// Abort closes c with a reset, which arrives after the bytes that were sent before.
func (h *Host) Abort(c net.Conn) {
	e := h.end(c)
	if e == nil || e.state != open {
		h.Close(c)
		return
	}
	h.net.transmit(e, control(rst))
	e.answered = true
	h.net.bury(e)
	h.net.reclaim(e.c)
}

// admitted asks the transport of e's host about a SYN from the address e.addr.
func (e *end) admitted() bool {
	t, c := e.host.transport, e.c
	if t == nil {
		return false
	}
	if !c.flow.From.IsValid() { // a plain Dial
		c.flow.From, _ = netip.ParseAddrPort(string(e.addr))
		c.flow.To, _ = netip.ParseAddrPort(string(e.peer.addr))
	}
	e.socket = t.Admits(c.flow)
	return e.socket
}

func (e *end) resetsOnClose() bool {
	return e.socket && e.host.transport != nil && e.host.transport.ResetsOnClose(e.id)
}
