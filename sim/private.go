package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/sim/fault"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type worldPrivate = private.Field[moduleMethods]

// moduleMethods has the methods of World that our other packages need, and users do not.
type moduleMethods struct {
	// LongestSession raises the longest timeout that faults follow, for servers that are set to grant more.
	LongestSession time.Duration
}

// ServerDid is World.ClientDid for a server.
func (moduleMethods) ServerDid(w *World, server int, event string) {
	w.happened(event, fault.End{Kind: "server", Index: server})
}

// Expire ends the sessions of a client, and records that as a fault, although no clause of the plan asks for it.
func (moduleMethods) Expire(w *World, client int) {
	c := fault.Clause{Kind: fault.Expire, Who: fault.Client(client), At: clock.Span(w.Kernel.Now() - w.armedAt)}
	o := order{Clause: c, on: w.ends(fault.End{Kind: "client", Index: client}), mattered: new(int)}
	if _, ok := w.expire(o); ok {
		w.began(o)
		w.ended(c)
	}
}
