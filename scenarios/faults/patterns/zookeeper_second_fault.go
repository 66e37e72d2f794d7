package patterns

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// Code that restores a subscription or a registration runs only after a fault, so only a second fault makes it give up.

// Reconnects names the run that shows which requests each client sends after a reconnect, and after an expiry.
const Reconnects = "reconnects"

// reconnects is no row of the table, because its run is made for a root and not for a seed.
var reconnects = &Pattern{Name: Reconnects, Needs: needsRecipe, Share: always, Draw: provokeReconnects, reach: unbounded}

const (
	// Started is when clients are taken to have sent the requests of their start.
	Started = clock.Span(startUp)
	// recoveryTime leaves room for a reconnect, and for a timer of some seconds that does the work.
	recoveryTime = clock.Span(12 * time.Second)
	inRecovery   = "in-recovery"
)

func provokeReconnects(d *Draft) {
	for client := 1; client <= d.Clients; client++ {
		d.Add(fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: Started})
		d.Add(fault.Clause{Kind: fault.Expire, Who: fault.Client(client), At: Started + recoveryTime})
	}
	d.Duration = max(d.Duration, Started+2*recoveryTime)
}

// WithRecovery returns the observation of a run without faults, together with the requests that only the run Reconnects had.
func (o Observation) WithRecovery(reconnected Observation) Observation {
	o.Recovery = slices.DeleteFunc(slices.Clone(reconnected.Uses), func(u caveats.Use) bool {
		return slices.ContainsFunc(o.Uses, func(usual caveats.Use) bool { return usual.Client == u.Client && usual.Class == u.Class })
	})
	return o
}

// longCutInRecovery gives long-cut further turns, so that a seed keeps its default runs.
var longCutInRecovery = &Pattern{
	Name:    longCut.Name,
	Needs:   append([]Need{needsThorough}, longCut.Needs...),
	Share:   oneIn(3),
	Unless:  longCut,
	Draw:    cutInRecovery,
	turnsOf: inRecovery,
}

// AimsAtRecovery reports whether the plan of a fault needs the run Reconnects.
func AimsAtRecovery(c fault.Clause) bool { return path.Base(c.Pattern) == inRecovery }

// cutInRecovery makes each client recover, and cuts it off at one request of that recovery. The outage is nearly the longest,
// because the retries of a recovery multiply those of the library below it.
func cutInRecovery(d *Draft) {
	length := d.drawer().span("for", longestDefaultOutage*5/6, longestDefaultOutage)
	if limit := d.Gate.LongestOutage; limit > 0 {
		length = min(length, limit)
	}
	for client := 1; client <= d.Clients; client++ {
		steps := d.recoveryOf(client)
		if len(steps) == 0 {
			continue
		}
		step := steps[d.Turn%uint64(len(steps))]
		first := fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: Started}
		if step.Renewed {
			first.Kind = fault.Expire
		}
		cut := fault.Clause{Kind: fault.Cut, Who: first.Who, At: Started, Before: Started + recoveryTime, For: length}
		cut.On, cut.Request, cut.Nth = fault.OnRequest, step.Class, 1
		d.AddVariant(inRecovery, first, cut)
	}
	d.Duration = max(d.Duration, Started+recoveryTime) + length
	d.lullBetween(Started+recoveryTime, Started+length)
}

// recoveryOf returns the requests of a client's reconnect and those of its new session alternately, so that a short hunt has both.
func (s *System) recoveryOf(client int) (steps []caveats.Use) {
	if s.Seen == nil {
		return []caveats.Use{{Class: caveats.AnyWatch}}
	}
	if s.Users != nil {
		client = s.Users[client-1]
	}
	var renewed []caveats.Use
	for _, u := range s.Seen.Recovery {
		if u.Client == client && u.Renewed {
			renewed = append(renewed, u)
		} else if u.Client == client {
			steps = append(steps, u)
		}
	}
	for i, u := range renewed {
		steps = slices.Insert(steps, min(2*i+1, len(steps)), u)
	}
	return steps
}
