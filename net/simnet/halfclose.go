package simnet

import "github.com/zoobreak/zoobreak/net"

// HalfCloser is an Owner that can go on sending after its peer has stopped. For any other owner, a
// half-close by the peer closes the connection, as a server does that reads end of file.
type HalfCloser interface {
	// PeerClosedWrite reports that no more bytes will arrive on c.
	PeerClosedWrite(c net.Conn)
}

// CloseWrite ends the sending direction of c, after all bytes sent before. The owner still receives.
func (h *Host) CloseWrite(c net.Conn) {
	if e := h.end(c); e != nil && e.state == open {
		h.net.transmit(e, control(half))
	}
}

func (n *Net) halfClosed(e *end) {
	if owner, ok := e.host.owner.(HalfCloser); ok {
		owner.PeerClosedWrite(e.id)
		return
	}
	n.finish(e)
	n.tell(e, net.Event{Kind: net.Closed, Conn: e.id})
}
