package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// ClientDid counts an event of a client that the world cannot see by itself, such as fault.OnRequest. For a clause
// with a Request, the event is its On, a space, and that Request.
func (w *World) ClientDid(client int, event string) {
	w.happened(event, fault.End{Kind: "client", Index: client})
}

// sent counts the data that a server sends to a client.
func (w *World) sent(from, to *simnet.Host) {
	if receiver := w.endOn(to); receiver.Kind == "client" && w.endOn(from).Kind == "server" {
		w.ClientDid(receiver.Index, fault.OnReplying)
	}
}

// comesWithReply reports whether a clause resets the connections of the client whose reply has triggered it.
func comesWithReply(c fault.Clause, it fault.End) bool {
	resets := c.Kind == fault.Reset || slices.Contains(defaults.StopParts(c), fault.Clause{Kind: fault.Reset, Who: fault.It()})
	return resets && c.On == fault.OnReply && (c.Who == fault.It() || c.Who == fault.Client(it.Index))
}

// ResetsWithReply reports whether the reply that a client has just received triggered a reset of its connections. The
// reset then arrives together with the reply: the client can read that, and its next write fails.
func (w *World) ResetsWithReply(client int) bool {
	at, ok := w.waiting.resets[client]
	return ok && at == w.Kernel.Now()
}
