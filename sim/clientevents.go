package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// ClientDid counts an event of a client that the world cannot see by itself, such as fault.OnRequest. For a clause
// with a Request, the event is its On, a space, and that Request.
func (w *World) ClientDid(client int, event string) {
	w.happened(event, fault.End{Kind: "client", Index: client})
}

// sent counts the data that a server sends to a client.
func (w *World) sent(from, to *simnet.Host) {
	client := slices.IndexFunc(w.clients, func(m *Machine) bool { return m.Host == to })
	if client >= 0 && slices.ContainsFunc(w.serverHosts, func(m *Machine) bool { return m.Host == from }) {
		w.ClientDid(client+1, fault.OnReplying)
	}
}

// comesWithReply reports whether a clause resets the connections of the client whose reply has triggered it.
func comesWithReply(c fault.Clause, it fault.End) bool {
	return c.Kind == fault.Reset && c.On == fault.OnReply && (c.Who == fault.It() || c.Who == fault.Client(it.Index))
}

// ResetsWithReply reports whether the reply that a client has just received triggered a reset of its connections. The
// reset then arrives together with the reply: the client can read that, and its next write fails.
func (w *World) ResetsWithReply(client int) bool {
	at, ok := w.waiting.resets[client]
	return ok && at == w.Kernel.Now()
}
