package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// AtOperations returns the faults of a plan of an API scenario. Faults at random times seldom meet a request, and leave no time
// in which progress is due. So most plans have only faults that are aimed at the operations of one client, or none at all.
func AtOperations(key rng.Key, p Plan, usual []fault.Clause) (all []fault.Clause) {
	ops := slices.DeleteFunc(slices.Clone(p.Ops), func(op workloads.Op) bool {
		return op.At < p.ClientsStart || op.At+clock.Span(2*time.Second) >= p.Duration
	})
	if len(ops) == 0 {
		return usual
	}
	each := func(purpose string, most uint64, draw func(aim) []fault.Clause) {
		for i := range 1 + key.Of(purpose).Below(most) {
			k := key.Of(purpose).Int(i)
			all = append(all, draw(aim{k, rng.Pick(k.Of("op"), ops...), time.Duration(p.Session), p.Servers})...)
		}
	}
	switch key.Of("kind").Below(8) {
	case 0:
	case 1, 2:
		each("lost replies", 24, aim.lostReply)
	case 3:
		each("lost replies", 8, aim.lostReply)
		each("lagging servers", 8, aim.laggingServers)
	case 4:
		each("absences", 3, aim.absence)
	case 5:
		each("lost replies", 8, aim.lostReply)
		each("absences", 5, aim.absence)
	case 6:
		all = usual
		each("lost replies", 8, aim.lostReply)
	default:
		all = usual
		each("slow links", 2, aim.slowLink)
	}
	if p.ReadOnly && key.Of("no quorum").Chance(1, 2) {
		all = append(all, noQuorum(key.Of("no quorum"), p)...)
	}
	return slices.DeleteFunc(all, func(c fault.Clause) bool { return c.At >= p.Duration })
}

// noQuorum cuts all servers off from each other, so that every client has to use a read-only one and looks for a better one.
func noQuorum(key rng.Key, p Plan) (all []fault.Clause) {
	at, span := clock.Span(Millis(key.Of("at"), 1000, 8000)), clock.Span(Millis(key.Of("for"), 3000, 6000))
	for a := 1; a <= p.Servers; a++ {
		for b := a + 1; b <= p.Servers; b++ {
			link := fault.Between(fault.End{Kind: "server", Index: a}, fault.End{Kind: "server", Index: b})
			all = append(all, fault.Clause{Kind: fault.Cut, Who: link, At: at, For: span})
		}
	}
	return all
}

// aim draws faults that meet one operation.
type aim struct {
	key     rng.Key
	op      workloads.Op
	session time.Duration
	servers int
}

// moment returns a fault of the operation's client. It begins as the operation does, when its hold ends, or while a write of
// that time is logged or committed but not yet answered.
func (a aim) moment(kind fault.Kind) fault.Clause {
	c := fault.Clause{Kind: kind, Who: fault.Client(a.op.Client), At: a.op.At}
	if a.key.Of("end").Chance(1, 3) {
		c.At += a.op.For
	}
	if a.key.Of("timed").Chance(1, 3) {
		c.At += workloads.AnyOrder(a.key.Of("after"), time.Millisecond, 200*time.Millisecond)
	} else {
		c.On, c.Nth = rng.Pick(a.key.Of("on"), fault.OnUnsynced, fault.OnCommitted, fault.OnCommitted), 1+int(a.key.Of("nth").Below(4))
	}
	return c
}

// lostReply resets the connection, and sometimes the next one too, on which the client finds out what happened.
func (a aim) lostReply() []fault.Clause {
	first := a.moment(fault.Reset)
	if a.key.Of("twice").Chance(3, 4) {
		return []fault.Clause{first}
	}
	return []fault.Clause{first, {Kind: fault.Reset, Who: first.Who, At: first.At + clock.Span(Millis(a.key.Of("again"), 30, 90))}}
}

// laggingServers loses a reply while the commits to the followers are delayed, so the next server has not applied the write.
func (a aim) laggingServers() []fault.Clause {
	all := a.lostReply()
	lag := fault.Clause{Kind: fault.Stall, Stage: rng.Pick(a.key.Of("stage"), "commit", "logger"), At: all[0].At, For: clock.Span(Millis(a.key.Of("lag"), 100, 900))}
	lag.Who = rng.Pick(a.key.Of("who"), fault.Follower(), fault.Majority(), fault.Server(1+int(a.key.Of("server").Below(uint64(a.servers)))))
	return append(all, lag)
}

// absence takes the client away for a part of its session timeout, for about all of it, or for longer.
func (a aim) absence() []fault.Clause {
	c := a.moment(rng.Pick(a.key.Of("kind"), fault.Cut, fault.Cut, fault.Cut, fault.OneWay, fault.Pause, fault.Kill))
	percent := rng.Pick(a.key.Of("length"), [2]int64{5, 60}, [2]int64{60, 115}, [2]int64{115, 180}, [2]int64{115, 180})
	c.For = clock.Span(Millis(a.key.Of("for"), a.session.Milliseconds()*percent[0]/100, a.session.Milliseconds()*percent[1]/100))
	return []fault.Clause{c}
}

// slowLink delays a client or a server by up to more than the session timeout.
func (a aim) slowLink() []fault.Clause {
	c := a.moment(fault.SlowLink)
	c.For, c.Extra = clock.Span(Millis(a.key.Of("for"), 500, 6000)), workloads.AnyOrder(a.key.Of("extra"), 200*time.Millisecond, a.session*5/4)
	if a.key.Of("server").Chance(1, 2) {
		c.Who = rng.Pick(a.key.Of("who"), fault.Leader(), fault.Follower(), fault.From(fault.End{Kind: "follower"}, fault.End{Kind: "leader"}), fault.From(fault.End{Kind: "leader"}, fault.End{Kind: "follower"}))
	}
	return []fault.Clause{c}
}
