package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var longCut = &Pattern{
	Name: "long-cut",
	Summary: "For one to three minutes, which outlasts the retries of libraries, " +
		"all clients are cut off, or one at a request, or the servers are down. With `thorough`, further seeds cut them off during a recovery.",
	Needs:  []Need{needsZooKeeper, needsDefaults, needsFaults, needsClients, needsKind(fault.Cut)},
	Share:  oneIn(5),
	Unless: quietEnd,
	Alone:  &OwnRun{},
	Draw:   outlastRetries,
	reach:  longOutages,
}

// OutlastsRetries reports whether a fault was drawn to make libraries give up. A program may then do so too.
func OutlastsRetries(c fault.Clause) bool { return longCut.drew(c) }

// outlastRetries begins with all clients, because it cannot know which of them must not give up. The plan grows by the outage,
// so that as much time is left for work.
func outlastRetries(d *Draft) {
	if d.Turn > 1 && d.Turn%2 == 1 {
		return
	}
	r, turn := d.drawer(), (d.Turn+1)/2
	c := fault.Clause{Kind: fault.Cut, At: r.span("at", 2*startUp, d.Usual/2), For: r.span("for", 70*time.Second, 100*time.Second)}
	if turn > 1 && turn%2 == 0 {
		c.For = r.span("for", 100*time.Second, 3*time.Minute)
	}
	if limit := d.Gate.LongestOutage; limit > 0 { // the cut may begin a little earlier
		c.For = min(c.For, max(limit/2, limit-workPeriod))
	}
	d.Duration = max(d.Duration, c.At+clock.Span(d.Usual/2)) + c.For
	switch {
	case turn%3 == 2:
		c.Who, c.On, c.Nth = fault.It(), fault.OnRequest, r.nth(3)
		d.Add(c)
	case turn%3 == 1 && d.has(fault.Kill):
		c.Kind, c.Who = fault.Kill, fault.Servers()
		again := renewSessions(c, d.Menu.Session)
		d.Add(c, again)
		d.Duration = max(d.Duration, again.At+again.For)
	default:
		for client := 1; client <= d.Clients; client++ {
			c.Who = fault.Client(client)
			d.Add(interruptWork(c), c)
		}
	}
}

// renewSessions restarts the servers once more, soon after an outage. A library may have given its session up meanwhile, and
// each new leader renews that session. So the client meets its own old nodes, even if it is slow to create them again.
func renewSessions(outage fault.Clause, session time.Duration) fault.Clause {
	outage.At += outage.For + clock.Span((session * 3 / 4).Truncate(time.Millisecond))
	outage.For = clock.Span(300 * time.Millisecond)
	return outage
}

// workPeriod is how long before the outage a client may be cut off in the middle of its work.
const workPeriod = clock.Span(startUp)

// interruptWork begins a cut early, if its client gets a reply just before. The client's next request then uses up its retries,
// where an idle one would only reconnect.
func interruptWork(cut fault.Clause) fault.Clause {
	cut.At, cut.For, cut.On, cut.Nth = cut.At-workPeriod, workPeriod, fault.OnReply, 1
	return cut
}
