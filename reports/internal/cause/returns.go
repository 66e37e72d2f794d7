package cause

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// addReturns adds the ends of programs that may explain a stall: that of the first lead's process, and that of a client which
// ended before it had connected. It returns the latter, or nil. Such a client has left no request that could be a lead.
func (c *chooser) addReturns() (unconnected *history.Fact) {
	if !c.Stalled {
		return nil
	}
	for _, p := range c.index.Processes {
		switch {
		case p.Returned == nil || p.Returned.At >= c.end:
		case unconnected == nil && c.failedToConnect(p):
			unconnected = p.Returned
			c.add(Event{Fact: p.Returned}, 0).Needed = true
			c.involve(p.Client, 0)
		case len(c.leads) > 0 && c.leads[0].Process == p.Client:
			c.add(Event{Fact: p.Returned}, 1)
		}
	}
	return unconnected
}

// failedToConnect reports whether the last incarnation of a client has done nothing but fail to dial, although a fault has
// reached that client. Without a fault, it may simply have had no work.
func (c *chooser) failedToConnect(p *held.Process) bool {
	connected := slices.ContainsFunc(p.Dials, func(f *history.Fact) bool { return f.Guest.Error == "" })
	acted := slices.ContainsFunc(c.index.Ops, func(op history.Op) bool {
		return op.Client == p.Client && op.Call > p.Born && op.Kind != history.Note
	})
	return !connected && !acted && slices.ContainsFunc(c.index.Facts, func(f history.Fact) bool {
		return f.Kind == history.FaultOn && f.Seq < p.Returned.Seq && f.Hosts != nil && slices.Contains(f.Hosts.Clients, p.Client)
	})
}
