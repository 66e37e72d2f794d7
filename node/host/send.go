package host

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
)

// How much may wait for the ensemble before a client is not read any more: requests of it,
// bytes of it, and bytes of all clients. ZooKeeper's globalOutstandingLimit is a thousand
// requests of all clients together, whatever their size, and each of them may be a megabyte:
// here, in the log, and on the way to each learner.
const (
	outstanding         = 1000
	outstandingBytes    = 16 << 20
	allOutstandingBytes = 128 << 20
)

// client says why a client is not read: it does not take its replies, and each request that
// is read makes another; or the node hears nothing of it until there is room for the replies
// it has; or too many of its requests wait.
type client struct{ full, asks, busy, paused bool }

// send gives messages to the network. Links between servers are always read, however slow:
// what comes on them is what the protocol's own timeouts wait for.
func (h *Host) send(msgs []node.Message) {
	for _, m := range msgs {
		c := net.Conn(m.Conn)
		full := len(m.Data) > 0 && !h.env.Net.Send(c, m.Data)
		if full {
			h.attend(c, func(x *client) { x.full = true })
		}
		if m.AskRoom {
			h.attend(c, func(x *client) { x.asks = true })
			h.askRoom(c, full)
		}
		if m.Close {
			delete(h.clients, c)
			delete(h.asking, c)
			h.env.Net.Close(c)
		}
	}
}

// askRoom notes that the node goes on with a connection when there is room.
func (h *Host) askRoom(c net.Conn, full bool) {
	h.asking[c] = struct{}{}
	if !full {
		h.hasRoom(c)
	}
}

// hasRoom notes that there is room. The node hears of it when the alarm goes off, which is
// at once, but behind whatever has come meanwhile: a network that takes all that it is given
// would otherwise have the server do nothing else.
func (h *Host) hasRoom(c net.Conn) {
	if _, asks := h.asking[c]; asks {
		delete(h.asking, c)
		h.room = append(h.room, c)
	}
}

// tellRoom tells the node. If the connection has gone since, that comes to nothing.
func (h *Host) tellRoom() {
	for _, c := range h.room {
		h.attend(c, func(x *client) { x.asks = false })
		h.post(node.Event{Kind: node.HasRoom, Conn: node.Conn(c)})
	}
	h.room = h.room[:0]
}

// attend changes what is known of a client, and stops or starts reading it.
func (h *Host) attend(c net.Conn, change func(*client)) {
	x := h.clients[c]
	if x == nil {
		return
	}
	change(x)
	if stop := x.full || x.asks || x.busy; stop != x.paused {
		x.paused = stop
		if stop {
			h.env.Net.Pause(c)
		} else {
			h.env.Net.Resume(c)
		}
	}
}

// watch stops reading a client of which too much waits, or one that adds to too much.
func (h *Host) watch(c net.Conn) {
	if x := h.clients[c]; x != nil && !x.busy && !h.waitsLess(c, 1) {
		h.busyClients = append(h.busyClients, c)
		h.attend(c, func(x *client) { x.busy = true })
	}
}

// relieve reads those clients again of which half as much waits.
func (h *Host) relieve() {
	h.busyClients = slices.DeleteFunc(h.busyClients, func(c net.Conn) bool {
		if h.clients[c] != nil && !h.waitsLess(c, 2) {
			return false
		}
		h.attend(c, func(x *client) { x.busy = false })
		return true
	})
}

// waitsLess reports whether less waits than a part of what may.
func (h *Host) waitsLess(c net.Conn, part int) bool {
	requests, bytes := h.node.Waiting(node.Conn(c))
	return requests < cmp.Or(h.env.Outstanding, outstanding)/part && bytes < outstandingBytes/part && h.node.WaitingBytes() < allOutstandingBytes/part
}
