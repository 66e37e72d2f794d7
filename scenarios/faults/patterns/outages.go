package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Replicated systems most often lose acknowledged writes by these two outages, so each has a large share of the seeds.

var deposedLeader = &Pattern{
	Name:    "deposed-leader",
	Summary: "The leader and some clients are partitioned from the rest, for 1.5 to 2.5 `session_timeout`s and 2 s.",
	Needs:   []Need{needsCluster, needsServers(2), needsClients, needsKind(fault.Isolate)},
	Share:   oneIn(2),
	Unless:  storm, // it deposes leaders itself, and this outage would take half of its time
	Draw:    deposeLeader,
}

func deposeLeader(d *Draft) {
	r := d.drawer()
	// The others must notice, elect a new leader, and then serve clients for a while.
	lasts := r.span("for", r.Session*3/2+2*time.Second, r.Session*5/2+2*time.Second)
	at := r.instant(r.From, min(r.Until, d.Usual-time.Duration(lasts)))
	d.addOutage(fault.Clause{Kind: fault.Isolate, Who: fault.LeaderAndClients(), At: at, For: lasts})
	d.Duration = max(d.Duration, at+lasts)
}

var blackout = &Pattern{
	Name:    "blackout",
	Summary: "All servers lose power at once, alternately before any other fault and late in the run.",
	Needs:   []Need{needsCluster, needsKind(fault.PowerLoss)},
	Share:   oneIn(3),
	Draw:    cutPower,
}

func cutPower(d *Draft) {
	r := d.drawer()
	// Late in a run there is much to lose, but other faults have often stopped all writes for so long that everything is synced.
	at := clock.Span(r.From)
	if d.Turn%2 == 1 {
		at = r.instant((r.From+r.Until)/2, r.Until)
	}
	d.addOutage(fault.Clause{Kind: fault.PowerLoss, Who: fault.Servers(), At: at, For: r.outage()})
}
