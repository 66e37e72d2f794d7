package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// These patterns go beyond the contract of a short seed. Each has a run of its own, so a seed keeps its default runs.

var needsThorough = Need{"`thorough`", func(s *System) bool { return s.Thorough }}

// With these shares, the first strong seeds miss no pattern.
var oncePerTest, twicePerTest = oneIn(defaults.FirstStrongSeeds), oneIn(defaults.FirstStrongSeeds / 2)

func thoroughPattern(name, summary string, share Share, draw func(*Draft), needs ...Need) *Pattern {
	needs = append([]Need{needsThorough, needsDefaults, needsFaults}, needs...)
	return &Pattern{Name: name, Summary: summary, Needs: needs, Share: share, Draw: draw, Alone: &OwnRun{}, reach: unbounded}
}

var needsEnsembleClients = Need{"clients of ZooKeeper", func(s *System) bool { return s.UsesZooKeeper && needsClients.Met(s) }}

// cacheTime is how long a JVM keeps the answer of a lookup, and about the longest pause of most back-offs.
const cacheTime = 30 * time.Second

// lullBetween slows the background writer while a run only waits for time to pass. Its changes would be most of that run's cost.
// A custom fault may come at any time.
func (d *Draft) lullBetween(lastFault, nextFault clock.Span) {
	const after, before = clock.Span(5 * time.Second), clock.Span(2 * time.Second)
	if d.Writer && !d.HasCustomFaults() {
		d.LullFrom, d.LullUntil = lastFault+after, nextFault-before
	}
}

var aged = thoroughPattern("aged",
	"The faults of a first run come after 35 s to 5 minutes without any, when caches have expired and periodic tasks have come round.",
	twicePerTest, delayFirstRun)

// delayFirstRun goes through the seeds by its turns, so that it misses no pattern. Periods of minutes are rarer, and dearer.
func delayFirstRun(d *Draft) {
	wait := d.drawer().span("wait", cacheTime+5*time.Second, cacheTime+15*time.Second)
	switch {
	case d.Turn%8 == 7:
		wait = d.drawer().span("wait", 2*time.Minute, 5*time.Minute+10*time.Second)
	case d.Turn%4 == 2:
		wait += clock.Span(cacheTime)
	}
	first := d.System.draft(d.Turn+1, slices.DeleteFunc(slices.Clone(ofFirstRun), func(p *Pattern) bool { return p == custom || p == startupCrashes }))
	for _, c := range first.Faults {
		c.At += wait
		if p := rowOf(c); p.Requested { // the gate knows a request by its name
			d.Faults = append(d.Faults, c)
		} else {
			d.AddVariant(p.Name, c)
		}
	}
	d.Duration = wait + first.Duration
	d.lullBetween(0, wait)
}

var lookupsAfterExpiry = thoroughPattern("lookups-after-expiry",
	"After 35 s, each client's session expires, and its lookups fail from the first or a later one that it then makes.",
	oncePerTest, failLookupsOfNewSession, needsEnsembleClients)

// failLookupsOfNewSession takes later lookups in turn, because some clients also resolve names to reconnect, and so would learn of
// the expiry only when lookups work again.
func failLookupsOfNewSession(d *Draft) {
	at := d.drawer().span("at", cacheTime+5*time.Second, cacheTime+10*time.Second)
	for client := 1; client <= d.Clients; client++ {
		own := drawer{d.Menu, d.Key.Int(uint64(client))}
		c := fault.Clause{Kind: fault.DNSFail, Who: fault.Client(client), At: at, On: fault.OnLookup, Nth: 1, For: own.span("for", 2*time.Second, 8*time.Second)}
		if d.Turn > 0 || client > 1 {
			c.Nth = own.nth(4)
		}
		d.Add(fault.Clause{Kind: fault.Expire, Who: c.Who, At: at}, c)
	}
	d.Duration = at + clock.Span(d.Usual)
	d.lullBetween(0, at)
}

var absentMinority = thoroughPattern("absent-minority",
	"One server of ZooKeeper stays silent or down for 2 to 5 minutes, depending on the session, and clients must reconnect meanwhile.",
	oncePerTest, keepServerAway, needsEnsembleClients, needsServers(3))

// keepServerAway lasts long enough for a stall after the failover to count. The resets make each client choose a server again.
func keepServerAway(d *Draft) {
	const shortest, longest, resetsWithin = 2 * time.Minute, 5 * time.Minute, 10 * time.Second
	r := d.drawer()
	c := fault.Clause{Kind: []fault.Kind{fault.Isolate, fault.Kill, fault.Pause}[d.Turn%3], At: r.span("at", startUp, d.Usual/2)}
	c.Who = fault.Server(1 + int(d.Key.Of("server").Below(uint64(d.Servers))))
	c.For, c.Scaled, c.AtMost = clock.Span(min(max(shortest, 25*d.Menu.Session), longest)), true, clock.Span(longest)
	d.Add(c)
	for client := 1; client <= d.Clients; client++ {
		for i := range uint64(2) {
			own := drawer{d.Menu, d.Key.Int(uint64(client)).Int(i)}
			d.Add(fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: c.At + own.span("after", time.Second, resetsWithin)})
		}
	}
	d.Duration = c.At + c.For
	d.lullBetween(c.At+clock.Span(resetsWithin+d.Menu.Session), d.Duration)
}

var halfOpen = thoroughPattern("half-open",
	"The connections of a host are reset at one end, and the other end learns of it only when it sends. The ends and the hosts take turns.",
	twicePerTest, resetInSilence, needsPeers, needsKind(fault.Reset))

func resetInSilence(d *Draft) {
	c := fault.Clause{Kind: fault.Reset, Side: []string{fault.Dialer, fault.Acceptor}[d.Turn%2], At: d.drawer().span("at", startUp, d.Menu.Until)}
	if d.Serves && len(d.Roles) > 0 {
		c.Who = d.serverOfTurn(d.Turn / 2)
		d.Add(c)
		return
	}
	for client := 1; client <= d.Clients; client++ {
		c.Who = fault.Client(client)
		d.Add(c)
	}
}
