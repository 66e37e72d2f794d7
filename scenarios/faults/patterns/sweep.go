package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Sweep draws an event of ordinary operation, and one or two faults at the steps that follow it. The server, the kind of step
// and its number are uniform, so no order of faults is preferred for having shown a bug. A late restart of the first victim
// shows what its disk has. Half of the plans are a quorumWalk instead, which chains many such events, or a quarter if the
// ensemble has events of its own. Sessions that are short enough to expire within the run get faults too.
func Sweep(key rng.Key, p Plan, _ []fault.Clause) (all []fault.Clause) {
	e := ensembleDraw{key: key, at: Millis(key.Of("at"), 1000, 1600), servers: p.voters()}
	for id := e.servers + 1; id <= p.Servers; id++ {
		e.others = append(e.others, fault.Server(id))
	}
	if special := len(e.others) > 0 || p.ReadOnly; key.Of("walks").Chance(1, 2) && (!special || key.Of("still").Chance(1, 2)) {
		all = e.quorumWalk()
	} else {
		all = e.atSteps(e.eventOf(p))
	}
	if time.Duration(p.Session) <= ShortSession {
		all = append(all, atSessions(key.Of("sessions"), p)...)
	}
	return slices.DeleteFunc(all, func(c fault.Clause) bool { return c.At >= p.Duration })
}

func (e ensembleDraw) atSteps(event operation) []fault.Clause {
	all := event.faults
	for i := range 1 + e.key.Of("count").Below(2) {
		k := e.key.Of("step").Int(i)
		start := rng.Pick(k.Of("start"), event.starts...)
		if len(e.others) > 0 && k.Of("other").Chance(1, 4) {
			start.servers = e.others
		}
		all = append(all, atStep(k, start.at, rng.Pick(k.Of("who"), start.servers...)))
	}
	return append(all, e.restartsLater(all[len(event.faults)].Of))
}

// ShortSession is the longest session timeout for which Sweep aims faults at sessions.
const ShortSession = 2 * time.Second

// eventOf draws an event that uses what is special about the plan's ensemble.
func (e ensembleDraw) eventOf(p Plan) operation {
	events := []func() operation{e.steady, e.followerRestarts, e.leaderRestarts, e.leaderIsCutOff, e.allRestart, e.rollingRestart}
	reconfigs := slices.DeleteFunc(slices.Clone(p.Ops), func(op workloads.Op) bool { return op.Do != "reconfig" || op.At > clock.Span(4*time.Second) })
	switch {
	case len(reconfigs) > 0:
		return e.duringReconfig(time.Duration(rng.Pick(e.key.Of("reconfig"), reconfigs...).At))
	case p.Upgrade:
		return e.rollingUpgrade()
	case p.ReadOnly:
		events = []func() operation{e.losesQuorum, e.losesQuorum, e.quorumRestarts}
	case len(e.others) > 0:
		events = append(events, e.otherRestarts, e.otherRestarts, e.otherIsCutOff, e.otherIsCutOff)
	}
	return rng.Pick(e.key.Of("event"), events...)()
}

// operation is something that happens to every ensemble, and the phases of the protocol that it starts.
type operation struct {
	faults []fault.Clause
	starts []phaseStart
}

// phaseStart is an instant from which some servers elect, synchronize or write snapshots.
type phaseStart struct {
	at      time.Duration
	servers []fault.Who
}

// The steps of one server in an election and the synchronization after it, with some to spare.
const (
	diskSteps = 18
	sendSteps = 16
	lockSteps = 64
)

// atStep draws a fault at one of the next steps of a server.
func atStep(key rng.Key, from time.Duration, who fault.Who) fault.Clause {
	kind := rng.Pick(key.Of("kind"), fault.Kill, fault.PowerLoss, fault.Stall, fault.Reset)
	c := between(kind, fault.It(), from, from+Millis(key.Of("for"), 100, 2500))
	on, steps := fault.OnDiskCall, int64(diskSteps)
	switch point := key.Of("point").Below(3); {
	case point == 0:
		on, steps = fault.OnNetWrite, sendSteps
	case point == 1 && kind == fault.Stall:
		on, steps = fault.OnSyncPoint, lockSteps
	}
	c.On, c.Of, c.Nth = on, who, int(key.Of("nth").Between(1, steps))
	switch kind {
	case fault.Stall:
		c.Stage = fault.Goroutine
	case fault.Reset:
		c.For = 0
	}
	return c
}

func (e ensembleDraw) everyServer() (all []fault.Who) {
	for id := 1; id <= e.servers; id++ {
		all = append(all, fault.Server(id))
	}
	return all
}

// steady has only writes, and the snapshots that they cause.
func (e ensembleDraw) steady() operation {
	return operation{starts: []phaseStart{{e.at, e.everyServer()}}}
}

func (e ensembleDraw) followerRestarts() operation {
	who, back := e.follower(0), e.after("back", e.at, 300, 1500)
	return operation{[]fault.Clause{between(fault.Kill, who, e.at, back)}, []phaseStart{{back, []fault.Who{who, fault.Server(e.servers)}}}}
}

func (e ensembleDraw) leaderRestarts() operation {
	all, back := e.everyServer(), e.after("back", e.at, 300, 1500)
	followers, leader := all[:e.servers-1], all[e.servers-1:]
	return operation{[]fault.Clause{between(fault.Kill, leader[0], e.at, back)}, []phaseStart{{e.at, followers}, {back, leader}}}
}

// leaderIsCutOff lasts until the followers have given up on the leader, which logs proposals that they never get.
func (e ensembleDraw) leaderIsCutOff() operation {
	all, back := e.everyServer(), e.after("back", e.at, 2200, 3500)
	noticed := e.at + 1900*time.Millisecond // just before syncLimit ends
	return operation{[]fault.Clause{between(fault.Isolate, all[e.servers-1], e.at, back)}, []phaseStart{{noticed, all[:e.servers-1]}, {back, all}}}
}

// allRestart kills the servers one after the other, in any order, and starts them again in any order.
func (e ensembleDraw) allRestart() (o operation) {
	for i, who := range e.everyServer() {
		k := e.key.Of("all").Int(uint64(i))
		back := e.at + Millis(k.Of("back"), 500, 2000)
		o.faults = append(o.faults, between(fault.Kill, who, e.at+Millis(k.Of("down"), 0, 400), back))
		o.starts = append(o.starts, phaseStart{back, []fault.Who{who}})
	}
	return o
}

// rollingRestart restarts each server in turn, from any one on.
func (e ensembleDraw) rollingRestart() (o operation) {
	all, first, at := e.everyServer(), int(e.key.Of("first").Below(uint64(e.servers))), e.at
	for i := range all {
		k := e.key.Of("rolling").Int(uint64(i))
		who, back := all[(first+i)%e.servers], at+Millis(k.Of("down"), 100, 500)
		o.faults = append(o.faults, between(fault.Kill, who, at, back))
		o.starts = append(o.starts, phaseStart{back, all})
		at = back + Millis(k.Of("next"), 400, 900)
	}
	return o
}

// rollingUpgrade is a rolling restart whose steps are graceful, and start the tested release.
func (e ensembleDraw) rollingUpgrade() operation {
	o := e.rollingRestart()
	for i := range o.faults {
		o.faults[i].Kind = fault.Upgrade
	}
	return o
}
