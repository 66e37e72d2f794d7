package sim

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// ServerDid is World.ClientDid for a server.
func (w *World) ServerDid(server int, event string) {
	w.happened(event, fault.End{Kind: "server", Index: server})
}

// Expire ends the sessions of a client, and records that as a fault, although no clause of the plan asks for it.
func (w *World) Expire(client int) {
	c := fault.Clause{Kind: fault.Expire, Who: fault.Client(client), At: clock.Span(w.Kernel.Now() - w.armedAt)}
	o := order{Clause: c, on: w.ends(fault.End{Kind: "client", Index: client}), mattered: new(int)}
	if _, ok := w.expire(o); ok {
		w.began(o)
		w.ended(c)
	}
}
