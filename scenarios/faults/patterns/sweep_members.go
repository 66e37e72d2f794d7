package patterns

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// membership is the role of a server, as the format of a step of workloads.Reconfig that gives it that role.
type membership string

const (
	absent   membership = "-%d"
	observes membership = "+%do"
	votes    membership = "+%d"
)

// WithReconfigs adds one to four changes of the members to a plan's operations. If all of them succeed, each gives one to
// three servers another role, and leaves at least two voters. Half of the plans begin with the first leader.
func WithReconfigs(key rng.Key, p Plan, clients int) []workloads.Op {
	roles := slices.Concat(slices.Repeat([]membership{votes}, p.voters()), slices.Repeat([]membership{absent}, p.Spares), slices.Repeat([]membership{observes}, p.Observers))
	ops, at := slices.Clone(p.Ops), Millis(key.Of("first"), 1600, 2200)
	for i := range 1 + key.Of("count").Below(4) {
		k, first := key.Int(i), 0
		if i == 0 && k.Of("leader").Chance(1, 2) {
			first = p.voters()
		}
		next := changeRoles(k, roles, first)
		ops = append(ops, workloads.Op{Client: 1 + int(k.Of("client").Below(uint64(clients))), At: clock.Span(at), Do: "reconfig", Value: reconfigText(k, roles, next)})
		roles, at = next, at+time.Duration(workloads.AnyOrder(k.Of("next"), 50*time.Millisecond, 1600*time.Millisecond))
	}
	sorting.Stable(ops, func(a, b workloads.Op) int { return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.At, b.At)) })
	return ops
}

// changeRoles begins with the server first, unless that is 0.
func changeRoles(key rng.Key, roles []membership, first int) []membership {
	for try := uint64(0); ; try++ {
		k, next := key.Of("try").Int(try), slices.Clone(roles)
		for i := range rng.Pick[uint64](k.Of("servers"), 1, 1, 2, 2, 3) {
			who := int(k.Of("who").Int(i).Below(uint64(len(roles))))
			if i == 0 && first > 0 {
				who = first - 1
			}
			others := slices.DeleteFunc([]membership{absent, observes, votes, votes}, func(m membership) bool { return m == roles[who] })
			next[who] = rng.Pick(k.Of("role").Int(i), others...)
		}
		if len(slices.DeleteFunc(slices.Clone(next), func(m membership) bool { return m != votes })) >= 2 {
			return next
		}
	}
}

// reconfigText names what changes, or sometimes all the new members.
func reconfigText(key rng.Key, from, to []membership) string {
	var steps, members []string
	for i, role := range to {
		step := fmt.Sprintf(string(role), i+1)
		if role != from[i] {
			steps = append(steps, step)
		}
		if role != absent {
			members = append(members, step[1:])
		}
	}
	if key.Of("whole").Chance(1, 5) {
		return "=" + strings.Join(members, " ")
	}
	return strings.Join(steps, " ")
}

// duringReconfig has an ordinary event shortly before or after a reconfiguration. Most steps that follow are those of the
// reconfiguration itself, and of the handover if it replaces the leader.
func (e ensembleDraw) duringReconfig(at time.Duration) operation {
	e.at = at + Millis(e.key.Of("meanwhile"), -600, 100)
	o := rng.Pick(e.key.Of("event"), e.steady, e.steady, e.steady, e.followerRestarts, e.otherRestarts, e.followerIsCutOff, e.leaderRestarts, e.leaderIsCutOff, e.allRestart,
		e.oldQuorumIsCutOff)()
	all := append(e.everyServer(), e.others...)
	o.starts = append(o.starts, slices.Repeat([]phaseStart{{at, all}, {at, all}, {e.after("handover", at, 20, 200), all}}, len(o.starts))...)
	return o
}

// oldQuorumIsCutOff separates the leader from the other voters, but not from observers and spares, one of which synchronizes
// again meanwhile. Unlike the other events it was written from a bug.
func (e ensembleDraw) oldQuorumIsCutOff() (o operation) {
	leader, back, again := fault.Server(e.servers), e.after("back", e.at, 2500, 4000), e.after("again", e.at, 600, 1200)
	for _, follower := range e.everyServer()[:e.servers-1] {
		o.faults = append(o.faults, between(fault.Cut, linkOf(leader, follower), e.at, back))
	}
	other := rng.Pick(e.key.Of("other"), e.others...)
	o.faults = append(o.faults, between(fault.Reset, linkOf(leader, other), again, again))
	o.starts = []phaseStart{{again, []fault.Who{other}}, {back, e.everyServer()}}
	return o
}
