package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// The default patterns for a cluster. They assume nothing about its protocol.

// stepOfCall draws a moment: before the server has the request, before the client has the reply, or just after that.
func (d drawer) stepOfCall() string {
	return rng.Pick(d.key.Of("on"), fault.OnRequest, fault.OnReplying, fault.OnReply)
}

var brokenCalls = &Pattern{
	Name:    "broken-calls",
	Summary: "Connections are reset during one to three calls.",
	Needs:   []Need{needsCluster, needsDefaults, needsClients, needsKind(fault.Reset)},
	Share:   oneIn(2),
	Draw:    adds(drawer.breakCalls),
}

// breakCalls resets connections during up to three calls. A reset at a random time nearly always finds them idle.
func (d drawer) breakCalls() (all []fault.Clause) {
	for i := range 1 + d.key.Of("count").Below(3) {
		d := drawer{d.Menu, d.key.Int(i)}
		all = append(all, fault.Clause{Kind: fault.Reset, Who: d.client(), At: d.at(), On: d.stepOfCall(), Nth: d.nth(4)})
	}
	return all
}

var brokenRetry = &Pattern{
	Name:    "broken-retry",
	Summary: "A call is reset. During the reconnect there is another reset, or the servers lose power.",
	Needs:   []Need{needsCluster, needsDefaults, needsClients, needsKind(fault.Reset)},
	Share:   oneIn(3),
	Draw:    adds(drawer.breakCallAndReconnect),
}

// breakCallAndReconnect resets a connection during a call, and again at one of the first steps of the next connection.
// Or else the servers lose power at that step, which leaves the client waiting for a reply that never comes.
func (d drawer) breakCallAndReconnect() []fault.Clause {
	first := fault.Clause{Kind: fault.Reset, Who: d.client(), At: d.at(), On: rng.Pick(d.key.Of("first"), fault.OnRequest, fault.OnReplying), Nth: 1}
	again := first
	if again.On, again.Nth = d.stepOfCall(), d.nth(4); again.On == first.On || again.On == fault.OnRequest {
		again.Nth++ // the broken call counts too
	}
	if slices.Contains(d.Kinds, fault.PowerLoss) && d.key.Of("power").Chance(1, 4) {
		again.Kind, again.Who, again.Of, again.For = fault.PowerLoss, fault.Servers(), first.Who, d.outage()
	}
	return []fault.Clause{first, again}
}

var brokenBacklog = &Pattern{
	Name:    "broken-backlog",
	Summary: "A connection is reset while a backlog arrives after a partition.",
	Needs:   []Need{needsCluster, needsDefaults, needsClients, needsKind(fault.Reset), needsKind(fault.Cut)},
	Share:   oneIn(4),
	Draw:    adds(drawer.breakBacklog),
}

// breakBacklog resets a connection while the client receives what has piled up during a partition, and so is at its busiest.
func (d drawer) breakBacklog() []fault.Clause {
	cut := fault.Clause{Kind: fault.Cut, Who: d.client(), At: d.at(), For: d.outage()}
	return []fault.Clause{cut, {Kind: fault.Reset, Who: cut.Who, At: cut.At, On: fault.OnReply, Nth: d.nth(6)}}
}

var failedLookups = &Pattern{
	Name:    "failed-lookups",
	Summary: "A client's connections are reset while its DNS lookups fail or are slow.",
	Needs:   []Need{needsCluster, needsDefaults, needsClients, needsKind(fault.Reset)},
	Share:   oneIn(8),
	Draw:    adds(drawer.disturbDNS),
}

var rollingRestart = &Pattern{
	Name:    "rolling-restart",
	Summary: "The servers restart one after the other.",
	Needs:   []Need{needsCluster, needsDefaults, needsServers(2), needsKind(fault.Kill)},
	Share:   oneIn(8),
	Draw:    adds(drawer.restartInTurn),
}

var failingDisk = &Pattern{
	Name:      "failing-disk",
	Summary:   "One server is damaged six times, and the leader is often killed just after.",
	Needs:     []Need{needsCluster, needsDefaults, needsServers(3), needsRequest("disk-damage", fault.Rot)},
	Share:     oneIn(2),
	Requested: true,
	Kinds:     defaults.DamageKinds,
	Draw:      func(d *Draft) { d.Add(d.drawer().failingDisk(d.Faults)...) },
}

// failingDisk damages one server again and again, once it has data. The leader is often killed soon afterwards, because
// damage spreads only if the damaged server wins an election.
func (d drawer) failingDisk(others []fault.Clause) (all []fault.Clause) {
	victim := fault.Server(1 + int(d.key.Of("server").Below(uint64(d.Servers))))
	if i := slices.IndexFunc(others, func(c fault.Clause) bool { return c.Kind == fault.Rot || c.Kind == fault.Wipe }); i >= 0 && others[i].Who.Kind == victim.Kind {
		victim = others[i].Who // only one minority may be damaged
	}
	const times = 6
	step := (d.Until - d.From) / (times + 2)
	for i := range uint64(times) {
		d := drawer{d.Menu, d.key.Int(i)}
		at := clock.Span((d.From + time.Duration(i+2)*step).Truncate(time.Millisecond)) + d.span("at", 0, step/2)
		all = append(all, fault.Clause{Kind: fault.Rot, Who: victim, At: at, For: clock.Span(100 * time.Millisecond)})
		if slices.Contains(d.Kinds, fault.Kill) && d.key.Of("election").Chance(1, 2) {
			all = append(all, fault.Clause{Kind: fault.Kill, Who: fault.Leader(), At: at + d.span("kill", 0, step/2), For: d.span("down", step/4, step/2)})
		}
	}
	return all
}

var longOutage = &Pattern{
	Name:    "long-outage",
	Summary: "For 4 to 64 s a client is partitioned, or servers are down, isolated or paused, or a disk stalls.",
	Needs:   []Need{needsCluster, needsDefaults, needsPeers},
	Share:   oneIn(5),
	Draw:    func(d *Draft) { d.addOutage(d.aimed(d.drawer().longOutage())...) },
	reach:   longOutages,
}

// IdleTime returns the length of the long outages among the faults. A plan grows by it, so that as much time is left for work.
func IdleTime(faults []fault.Clause) (total clock.Span) {
	for _, c := range faults {
		if longOutage.drew(c) {
			total += c.For
		}
	}
	return total
}

// longOutage lasts 4 to 64 s, whatever the cluster's timeout: keep-alives, leases and limits of retries have defaults
// of that order, and nothing reports them to the simulator.
func (d drawer) longOutage() []fault.Clause {
	server := rng.Pick(d.key.Of("leader"), fault.Leader(), fault.Server(1+int(d.key.Of("server").Below(uint64(d.Servers)))))
	least := rng.Pick[time.Duration](d.key.Of("order"), 4, 4, 8, 8, 16, 32) * time.Second
	lasts := d.span("for", least, 2*least)
	choices := slices.DeleteFunc([]fault.Clause{
		{Kind: fault.Cut, Who: d.client()},
		{Kind: fault.Kill, Who: rng.Pick(d.key.Of("all"), server, fault.Servers())},
		{Kind: rng.Pick(d.key.Of("silent"), fault.Isolate, fault.Pause), Who: server},
		{Kind: fault.SlowDisk, Who: server, Extra: lasts},
	}, func(c fault.Clause) bool {
		return !slices.Contains(d.Kinds, c.Kind) || c.Kind == fault.Cut && d.Clients == 0
	})
	if len(choices) == 0 {
		return nil
	}
	c := rng.Pick(d.key.Of("kind"), choices...)
	c.At, c.For = d.at(), lasts
	return []fault.Clause{c}
}

// aimAtOnlyServer names the only server wherever a fault selects the leader or a group. A lone server seldom declares
// that it leads, and has no followers, so such a fault would never fire.
func aimAtOnlyServer(faults []fault.Clause) {
	only := fault.Server(1)
	for i := range faults {
		c := &faults[i]
		for _, who := range []*fault.Who{&c.Who, &c.Of} {
			if slices.Contains([]fault.Who{fault.Leader(), fault.Follower(), fault.Minority(), fault.Majority()}, *who) {
				*who = only
			}
		}
		for _, end := range []*fault.End{&c.Who.Link.A, &c.Who.Link.B} {
			if end.Kind == fault.Leader().Kind {
				*end = fault.End{Kind: only.Kind, Index: only.Index}
			}
		}
	}
}
