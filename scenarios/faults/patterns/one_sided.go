package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/sim/fault"
)

var oneSidedReset = &Pattern{
	Name: "one-sided-reset",
	Summary: "Twice, the connections of a host are reset at the end that dialed, and the other end keeps them " +
		"for 5 to 10 s. The servers take turns. With only ZooKeeper's servers, it hits a client, and begins after seed 20.",
	Needs: []Need{needsFaults, needsPeers, needsKind(fault.Reset), {"your programs", reachesPrograms}},
	Share: oneIn(5),
	Draw:  resetOneSide,
}

func reachesPrograms(s *System) bool {
	return s.Serves && needsCluster.Met(s) && needsTargets.Met(s) || s.UsesZooKeeper && s.Defaults && needsClients.Met(s)
}

// resetOneSide leaves the dialer the time to come back while its peer still has the old connection. It tries in each half of
// the run, because other faults often leave no connection.
func resetOneSide(d *Draft) {
	who := d.drawer().client()
	switch {
	case d.Serves && len(d.Roles) > 0:
		who = d.serverOfTurn(d.Turn)
	case d.Turn < firstTurns:
		return
	}
	half := (d.Menu.Until - d.Menu.From) / 2
	for i := range time.Duration(2) {
		own, from := drawer{d.Menu, d.Key.Int(uint64(i))}, d.Menu.From+i*half
		d.Add(fault.Clause{Kind: fault.Reset, Who: who, At: own.span("at", from, from+half), For: own.span("for", 5*time.Second, 10*time.Second)})
	}
}
