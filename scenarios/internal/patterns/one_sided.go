package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/sim/fault"
)

var oneSidedReset = &Pattern{
	Name: "one-sided-reset",
	Summary: "The connections of a host are [reset at the end that dialed](#a-reset-that-one-end-sees), and the other end keeps them " +
		"for 5 to 10 s. The servers take turns. With only ZooKeeper's servers, it hits a client, and begins after seed 20.",
	Needs: []Need{needsFaults, needsPeers, needsKind(fault.Reset), {"your programs", reachesPrograms}},
	Share: oneIn(5),
	Draw:  resetOneSide,
}

func reachesPrograms(s *System) bool {
	return s.Serves && needsCluster.Met(s) && needsTargets.Met(s) || s.UsesZooKeeper && s.Defaults && needsClients.Met(s)
}

// resetOneSide leaves the dialer the time to come back while its peer still has the old connection.
func resetOneSide(d *Draft) {
	r := d.drawer()
	c := fault.Clause{Kind: fault.Reset, Who: r.client(), At: r.at(), For: r.span("for", 5*time.Second, 10*time.Second)}
	switch {
	case d.Serves && len(d.Roles) > 0:
		c.Who = d.serverOfTurn(d.Turn)
	case d.Turn < firstTurns:
		return
	}
	d.Add(c)
}
