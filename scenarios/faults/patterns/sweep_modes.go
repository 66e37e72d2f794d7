package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// otherRestarts restarts an observer or a spare.
func (e ensembleDraw) otherRestarts() operation {
	who, back := rng.Pick(e.key.Of("other"), e.others...), e.after("back", e.at, 300, 1500)
	return operation{[]fault.Clause{between(fault.Kill, who, e.at, back)}, []phaseStart{{back, append(e.everyServer(), who, who, who)}}}
}

func (e ensembleDraw) otherIsCutOff() operation {
	return e.cutOff(rng.Pick(e.key.Of("other"), e.others...))
}

func (e ensembleDraw) followerIsCutOff() operation { return e.cutOff(e.follower(0)) }

// cutOff makes a server miss transactions, and synchronize without a restart.
func (e ensembleDraw) cutOff(who fault.Who) operation {
	back := e.after("back", e.at, 300, 1500)
	faults := []fault.Clause{between(fault.Reset, who, e.at, e.at), between(fault.Isolate, who, e.at+5*time.Millisecond, back)}
	return operation{faults, []phaseStart{{back, []fault.Who{who, fault.Server(e.servers)}}}}
}

// readOnlyAfter is how long one of Apache's servers looks for a leader before it becomes read-only.
const readOnlyAfter = 2 * time.Second

// losesQuorum cuts one server or all off from their peers, but not from clients. The cut ends around the time at which they
// become read-only, or later.
func (e ensembleDraw) losesQuorum() (o operation) {
	all := append(e.everyServer(), e.others...)
	alone := all
	if e.key.Of("one").Chance(1, 2) {
		alone = []fault.Who{rng.Pick(e.key.Of("alone"), all...)}
	}
	cut, back := e.at+5*time.Millisecond, e.after("back", e.at+readOnlyAfter, -300, 1500)
	for i, a := range all {
		for _, b := range all[i+1:] {
			if slices.Contains(alone, a) || slices.Contains(alone, b) {
				o.faults = append(o.faults, between(fault.Cut, linkOf(a, b), cut, back))
			}
		}
	}
	for _, who := range alone {
		o.faults = append(o.faults, between(fault.Reset, who, e.at, e.at))
	}
	o.starts = []phaseStart{{e.at, alone}, {e.at + readOnlyAfter, alone}, {back, alone}, {back, all}}
	return o
}

func linkOf(a, b fault.Who) fault.Who {
	return fault.Between(fault.End{Kind: a.Kind, Index: a.Index}, fault.End{Kind: b.Kind, Index: b.Index})
}

// quorumRestarts leaves one server running for about as long.
func (e ensembleDraw) quorumRestarts() (o operation) {
	all, back := e.everyServer(), e.after("back", e.at+readOnlyAfter, -500, 1000)
	left := rng.Pick(e.key.Of("left"), all...)
	for _, who := range all {
		if who != left {
			o.faults = append(o.faults, between(fault.Kill, who, e.at, back))
		}
	}
	o.starts = []phaseStart{{e.at + readOnlyAfter, []fault.Who{left}}, {back, all}}
	return o
}

// atSessions moves sessions to other servers while requests are on their way, and takes clients away for about as long as
// their sessions last. In half of the plans the leader then fails as it expires one.
func atSessions(key rng.Key, p Plan) (all []fault.Clause) {
	ops := slices.DeleteFunc(slices.Clone(p.Ops), func(op workloads.Op) bool { return op.At < clock.Span(time.Second) || op.At > p.Duration/2 })
	each := func(purpose string, most uint64, draw func(aim) []fault.Clause) {
		for i := uint64(0); len(ops) > 0 && i <= key.Of(purpose).Below(most); i++ {
			k := key.Of(purpose).Int(i)
			all = append(all, draw(aim{k, rng.Pick(k.Of("op"), ops...), time.Duration(p.Session), p.Servers})...)
		}
	}
	each("moves", 6, aim.overtakenRequest)
	each("absences", 3, aim.absence)
	if k := key.Of("expiry"); k.Chance(1, 2) {
		c := between(rng.Pick(k.Of("kind"), fault.Kill, fault.PowerLoss, fault.Isolate, fault.Pause), fault.It(), time.Second, time.Second+Millis(k.Of("for"), 100, 2500))
		c.On, c.Nth = fault.OnExpired, 1
		all = append(all, c)
	}
	return all
}

// overtakenRequest is lostReply. Sometimes a follower's link to the leader is slow too, so that a request which it has
// forwarded can arrive after its session has moved.
func (a aim) overtakenRequest() []fault.Clause {
	all := a.lostReply()
	if a.key.Of("slow").Chance(1, 2) {
		from := time.Duration(a.op.At) - 10*time.Millisecond
		slow := between(fault.SlowLink, fault.From(fault.End{Kind: "follower"}, fault.End{Kind: "leader"}), from, from+Millis(a.key.Of("slow for"), 100, 600))
		slow.Extra = clock.Span(Millis(a.key.Of("slow by"), 50, 500))
		all = append(all, slow)
	}
	return all
}
