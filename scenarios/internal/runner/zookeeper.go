package runner

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/wire"
)

// requestCounter reports the requests that a tap records to the clauses that wait for them.
type requestCounter struct {
	guest.Tap
	w *world
}

// Sent implements guest.Tap.
func (c requestCounter) Sent(at clock.Instant, b []byte) {
	before := len(c.w.log.Ops)
	c.Tap.Sent(at, b)
	for _, op := range c.w.log.Ops[before:] {
		c.w.requested(op.Client)
		switch op.Name {
		case wire.OpAuth.String(), wire.OpSASL.String():
			c.w.sim.ClientDid(op.Client, fault.OnAuthenticating)
		case wire.OpSetWatches.String(), wire.OpSetWatches2.String():
			c.w.sim.ClientDid(op.Client, fault.OnRewatching)
		}
	}
}
