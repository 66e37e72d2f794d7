package caveats

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Use is the requests of one class that one client has sent.
type Use struct {
	Client int    `json:"client"`
	Class  string `json:"class"`
	// Renewed says that they were sent in a session that began later than the client's start.
	Renewed bool `json:"renewed,omitempty"`
}

// UsesAfter returns those with a request after an instant, in the order of those requests.
func (o *Observer) UsesAfter(at clock.Instant) (all []Use) {
	seen, early := map[Use]bool{}, map[wire.SessionID]bool{}
	for i := range o.Log.Ops {
		if op := &o.Log.Ops[i]; op.CallAt <= at {
			early[op.Session] = true
		}
	}
	for _, r := range o.sent {
		op := &o.Log.Ops[r.op]
		u := Use{Client: op.Client, Class: r.class.Name, Renewed: !early[op.Session]}
		if op.CallAt > at && !seen[u] {
			all, seen[u] = append(all, u), true
		}
	}
	return all
}
