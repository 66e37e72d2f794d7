package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// CrashKinds end a process.
var CrashKinds = []fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss}

// optInKinds are those that the servers of a cluster get only on request.
var optInKinds = slices.Concat(defaults.ClockKinds, defaults.DiskErrorKinds, defaults.DamageKinds)

func isOptIn(k fault.Kind) bool { return slices.Contains(optInKinds, k) }

// needsRequest is needsKind for the kinds that an entry of with adds to the fault set.
func needsRequest(entry string, kinds ...fault.Kind) Need {
	return Need{"`" + entry + "`", needsKind(kinds...).Met}
}

var (
	serverClocks = optInRow("server-clocks", defaults.ClockKinds, "Up to three times the clocks of servers run fast or slow, freeze, or are set.")
	diskErrors   = optInRow("disk-errors", defaults.DiskErrorKinds, "Up to three times servers get `failwrite`, `fill` or `failsync`.")
	diskDamage   = optInRow("disk-damage", defaults.DamageKinds, "Up to three times servers of one minority get `rot` or `wipe`.")
)

// optInRow makes the row that draws a group of kinds at random. Kinds that a file lists are among the basic faults instead.
func optInRow(name string, kinds []fault.Kind, summary string) *Pattern {
	draw := func(d drawer) []fault.Clause {
		d.Kinds = slices.DeleteFunc(slices.Clone(d.Kinds), func(k fault.Kind) bool { return !slices.Contains(kinds, k) })
		d.Max, d.Points = min(d.Max, maxRequested), nil
		return fault.Draw(d.key, d.Menu)
	}
	return &Pattern{
		Name: name, Summary: summary, Needs: []Need{needsCluster, needsDefaults, needsRequest(name, kinds...)}, Share: oneIn(3),
		Requested: true, Draw: adds(draw),
	}
}

// Alone such a fault seldom does harm that a client can see. The next patterns draw it together with one that exposes it.

var clockBehind = &Pattern{
	Name:      "clock-behind",
	Summary:   "A clock falls behind on a leader that is isolated, or on a server that then restarts.",
	Needs:     []Need{needsCluster, needsTargets, needsRequest("server-clocks", defaults.ClockKinds...)},
	Share:     oneIn(3),
	Requested: true,
	Kinds:     defaults.ClockKinds,
	Draw:      addsPair(episode.clockBehind),
}

var errorThenCrash = &Pattern{
	Name:      "error-then-crash",
	Summary:   "Power fails just after a disk error.",
	Needs:     []Need{needsCluster, needsTargets, needsRequest("disk-errors", defaults.DiskErrorKinds...)},
	Share:     oneIn(3),
	Requested: true,
	Kinds:     defaults.DiskErrorKinds,
	Draw:      addsPair(episode.crashAfterDiskError),
}

func addsPair(pair func(episode) []fault.Clause) func(*Draft) {
	return func(d *Draft) {
		start := clock.Span(d.Menu.From) // before other faults have stopped the cluster
		if d.Key.Of("later").Chance(1, 2) {
			start = d.drawer().at()
		}
		d.Add(d.possible(pair(d.episode(d.Key, start))...)...)
	}
}

var duringOutage = &Pattern{
	Name: "during-outage",
	Summary: "Where another pattern deposes a leader, its clock often falls behind. " +
		"Where all servers lose power, their syncs often fail before that.",
	Needs:     []Need{needsCluster, {"`server-clocks` or `disk-errors`", needsKind(slices.Concat(defaults.ClockKinds, defaults.DiskErrorKinds)...).Met}},
	Share:     always,
	Requested: true,
	Draw:      joinOutages,
}

// joinOutages makes pairs that need no time of their own, and from which the plan has kept other outages away.
func joinOutages(d *Draft) {
	for _, f := range d.faultsOf(deposedLeader, blackout, storm, oneEpisode) {
		e := episode{drawer: drawer{d.Menu, d.Key.Int(uint64(f.At))}}
		switch {
		case f.Waits():
		case f.Who == fault.LeaderAndClients() && e.key.Chance(2, 3):
			d.Add(d.possible(e.slowClock(fault.Leader(), f.At+step, f.For))...)
		case f.Kind == fault.PowerLoss && f.Who == fault.Servers() && e.key.Chance(1, 3):
			if from := f.At - e.timeouts("before", 0.1, 0.4); from >= clock.Span(e.From) {
				d.Add(d.possible(e.fault(f.Who, from, f.At-from, fault.FailSync))...)
			}
		}
	}
}

// clockBehind holds back the clock of an isolated leader, so that its lease seems to last while another server leads. Or
// else it sets back the clock of a server that then restarts, and finds timestamps from the future on its disk.
func (e episode) clockBehind() []fault.Clause {
	lasts := e.timeouts("for", 2.5, 4)
	if len(e.servers) == 1 || e.key.Of("restart").Chance(1, 4) {
		server := fault.Server(e.servers[0])
		crash := e.part("crash").fault(server, e.start+e.timeouts("after", 0, 0.25), e.timeouts("down", 0.02, 0.5), fault.Restart, fault.Kill)
		return []fault.Clause{e.slowClock(server, e.start, lasts), crash}
	}
	return []fault.Clause{e.depose(lasts), e.slowClock(fault.Leader(), e.start+e.timeouts("after", 0, 0.25), lasts)}
}

// slowClock draws a fault by which a server takes the whole of a time for much less.
func (e episode) slowClock(who fault.Who, at, lasts clock.Span) fault.Clause {
	c := e.part("clock").fault(who, at, lasts, fault.ClockJump, fault.ClockJump, fault.ClockStep, fault.ClockStep, fault.ClockRate, fault.ClockFreeze)
	switch c.Kind {
	case fault.ClockJump, fault.ClockStep:
		c.Shift = -fault.Signed(e.span("shift", time.Duration(lasts), 10*time.Duration(lasts)))
	case fault.ClockRate:
		c.Percent = int(e.key.Of("percent").Between(10, 40))
	}
	return c
}

// crashAfterDiskError fails the disk of one server or all, and then their power. Until then the page cache hides what a
// failed sync has lost, and a later write may repair it.
func (e episode) crashAfterDiskError() []fault.Clause {
	one := fault.Server(e.servers[0])
	who, lasts := rng.Pick(e.key.Of("who"), fault.Servers(), fault.Servers(), one), e.timeouts("for", 0.25, 1)
	failure := e.fault(who, e.start, lasts, fault.FailSync, fault.FailSync, fault.FailSync, fault.FailWrite, fault.Fill)
	crash := e.fault(who, e.start+e.span("after", time.Duration(lasts)/4, time.Duration(lasts)), e.timeouts("down", 0.02, 0.5), fault.PowerLoss)
	if slices.Contains(e.Events, fault.OnUnsynced) && e.key.Of("at a sync").Chance(1, 2) {
		crash.At, crash.On, crash.Of, crash.Nth = e.start, fault.OnUnsynced, one, 1+e.nth(4) // the sync before it has failed
	}
	return []fault.Clause{failure, crash}
}
