package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// takeoverLimit outlasts the default leases of common locks, of which etcd's minute is the longest.
const takeoverLimit = 70 * time.Second

var takeover = &Pattern{
	Name: "takeover",
	Summary: "A client that has declared a lock or leadership is cut off until another declares it, for at most 70 s. " +
		"Half of its turns wait for a holder who stays. " +
		"On ZooKeeper, whose sessions other patterns outlast, it begins after seed 20.",
	Needs: []Need{needsDefaults, needsKind(fault.Cut), {"2 clients", func(s *System) bool { return s.GuestClients && s.Clients >= 2 }}},
	Share: oneIn(5),
	Draw:  cutUntilTakeover,
	reach: longOutages,
}

func cutUntilTakeover(d *Draft) {
	if d.UsesZooKeeper && d.Turn < firstTurns {
		return
	}
	c := fault.Clause{Kind: fault.Cut, Who: fault.It(), On: fault.OnAcquire, Nth: 1, For: clock.Span(takeoverLimit), UntilTakeover: true}
	switch d.Turn % 4 { // an election may have only one term
	case 1, 2: // the first term may be a short one that nothing shows to be short
		c.On, c.Nth = fault.OnStaying, int(d.Turn%4)
	case 3:
		c.Nth = d.drawer().nth(4)
	}
	d.Add(c)
}
