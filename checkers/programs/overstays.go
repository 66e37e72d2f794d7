package programs

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const (
	// A holder has this long to act, once it has heard nothing for a whole session or lease.
	reaction = 2 * time.Second
	// A ZooKeeper client reports a disconnect after two thirds of its session. So less is enough if the next holder has begun.
	reactionBesideRival = 250 * time.Millisecond
)

const twoHolders = "two holders"

// overstay is a deadline by which a holder should have known that it is deposed.
type overstay struct {
	due           clock.Instant // clock.Never if it never had the chance
	shape, reason string
	evidence      []uint64
}

func checkLeaderOverstays(x *run, r *checkers.Result) {
	if x.holdRules && slices.ContainsFunc(x.Facts, func(f history.Fact) bool { return f.Kind == history.DeclaredLeader }) {
		newQueues(x).checkOverstays(LeaderNotified, r)
	}
}

// checkOverstays finds the leaders, or the holders of locks, that go on after their session or lease although they could have noticed.
func (q *queues) checkOverstays(rule string, r *checkers.Result) {
	for _, g := range q.grants {
		if g.election != (rule == LeaderNotified) || len(q.censuses) == 0 {
			continue
		}
		if !g.election && g.node != nil && g.node.removal == withSession && g.node.deleted < g.until {
			r.Threat(holderLost, 1)
		}
		end := min(q.endOf(g), q.stoppedAt())
		if end.Sub(g.at) < reactionBesideRival {
			continue
		}
		all := q.overstays(g, q.censuses[0].Guest.Notice, q.stallTime)
		i := slices.IndexFunc(all, func(o overstay) bool { return o.due < end })
		if i < 0 {
			continue
		}
		o, verb := all[i], "holds"
		if g.election {
			verb = "leads"
		}
		r.Find(rule, o.shape, outcome.Bug, append(o.evidence, g.evidence), "at %s %s still %s %s, although it is running and %s",
			o.due, who(r, g.client), verb, g.name, o.reason)
	}
}

// awaitsOverstay reports whether a deposed holder has not let go, and still has time to.
func (m *moment) awaitsOverstay(patience time.Duration) bool {
	return m.holdRules && slices.ContainsFunc(m.grants, func(g *grant) bool {
		if m.endOf(g) != clock.Never {
			return false
		}
		all := m.overstays(g, LongestLease(m.Log)+reaction, patience)
		return len(all) > 0 && !slices.ContainsFunc(all, func(o overstay) bool { return o.due < m.now })
	})
}

// overstays returns the deadlines of a hold. Notice is how long a connected client may take. Patience applies where neither a
// session nor a lease is known, and is 0 if the run has not waited for progress.
func (q *queues) overstays(g *grant, notice, patience time.Duration) []overstay {
	rival := q.replacement(g)
	all := q.pastSession(g, rival)
	if rival != nil {
		all = slices.Concat(all, q.pastLease(g, rival), q.besideRival(g, rival, notice, patience), q.pastRefusal(g, rival, notice))
	}
	if len(all) > 0 && q.isFenced(g) {
		return nil
	}
	return all
}

// replacement returns the first grant that shows a holder to be deposed, or nil. A later declaration alone does not: it may be
// that of the former holder, which was paused.
func (q *queues) replacement(g *grant) *grant {
	n := q.basis(g)
	for _, o := range q.grants {
		rivals := o.client != g.client && o.name == g.name && o.election == g.election && !(g.isShared() && o.isShared())
		if !rivals || o.from < g.from || o.from > g.until {
			continue
		}
		switch {
		case n != nil:
			if n.deleted < o.from {
				return o
			}
		case q.permits[g.name] > 1:
		case o.start > g.from || q.endOf(o) >= min(q.endOf(g), q.stoppedAt()):
			return o
		}
	}
	return nil
}

// basis returns the node on whose session a grant rests, or nil. That of a lock which nobody has released is its holder's latest.
func (q *queues) basis(g *grant) *ephemeral {
	n := g.node
	if n == nil && !g.election {
		n = last(q.nodes, func(n *ephemeral) bool { return q.ownedAt(g, n) })
	}
	if n == nil || q.hasOtherSession(g, n) {
		return nil
	}
	return n
}

// hasOtherSession reports whether a holder has a node of another session, which outlasts a given one.
func (q *queues) hasOtherSession(g *grant, n *ephemeral) bool {
	return slices.ContainsFunc(q.nodes, func(o *ephemeral) bool {
		return o.session != n.session && o.deleted > n.deleted && o.deleted > g.from && q.ownedAt(g, o)
	})
}

// pastSession returns the deadline of a holder whose ZooKeeper session has timed out. Its clock could tell it.
func (q *queues) pastSession(g, rival *grant) []overstay {
	n := q.basis(g)
	if n == nil || n.removal != withSession || n.deleted > g.until || !q.timedOut(n) || q.mayCallService(g) {
		return nil
	}
	if rival == nil && (n != g.node || n.deleted < g.start) { // nothing shows that the hold depends on this node
		return nil
	}
	if n == g.node {
		if _, read := q.successor(g); read != nil { // it was connected, in a new session: see checkReplaced
			return nil
		}
	}
	hello := last(q.requestsBetween(g.client, 0, checkers.Endless), func(op *history.Op) bool {
		return isHandshake(op) && op.Session == n.session && op.Status == history.OK && op.Detail != nil
	})
	if hello == nil || hello.Detail.TimeoutMillis == 0 {
		return nil
	}
	heard, timeout := hello.Detail.HeardAt, time.Duration(hello.Detail.TimeoutMillis)*time.Millisecond
	since, hindered := max(heard, g.at), q.hindrances(g)
	o := overstay{
		due:   max(afterFree(since, timeout+reaction, hindered), q.timeOf(n.deleted)),
		shape: partitioned, evidence: []uint64{n.deleted},
		reason: fmt.Sprintf("has heard nothing in its session of %s since %s; the session expired at %s",
			timeout, heard, q.timeOf(n.deleted)),
	}
	if rival != nil {
		o.due = min(o.due, max(afterFree(since, timeout+reactionBesideRival, hindered), rival.at))
		o.reason += fmt.Sprintf(", and %s took over at %s", who(q, rival.client), rival.at)
		o.evidence = append(o.evidence, rival.evidence)
	}
	return []overstay{o}
}

// timedOut reports whether the session of a node expired, and no operator made it.
func (q *queues) timedOut(n *ephemeral) bool {
	i := slices.IndexFunc(q.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired && f.Session == n.session })
	return i >= 0 && !slices.ContainsFunc(q.faults, func(s history.FaultSpan) bool {
		hits := s.On.Hosts != nil && slices.Contains(s.On.Hosts.Clients, n.client)
		return hits && s.On.Fault.Is("expire") && n.opened < s.On.Seq && s.On.At <= q.Facts[i].At
	})
}

// pastLease returns the deadline of a holder whose last declared lease has run out. It takes a rival to prove that, because
// a library may renew a lease unseen.
func (q *queues) pastLease(g, rival *grant) []overstay {
	var lease *history.Fact
	for i := range q.Facts {
		f := &q.Facts[i]
		granted := f.Kind == history.LeaseGranted && f.Guest != nil && f.Client == g.client
		if granted && f.Seq < g.until && !q.Died.Between(g.client, f.Seq, g.from) {
			lease = f
		}
	}
	if lease == nil {
		return nil
	}
	excused := q.hindrances(g)
	if q.mayCallService(g) {
		excused = q.disturbances(g)
	}
	return []overstay{{
		due:   max(afterFree(max(lease.At, g.at), lease.Guest.TTL+reaction, excused), rival.at.Add(reaction)),
		shape: "its lease ran out", evidence: []uint64{lease.Seq, rival.evidence},
		reason: fmt.Sprintf("its lease of %s was last renewed at %s; %s took over at %s",
			lease.Guest.TTL, lease.At, who(q, rival.client), rival.at),
	}}
}

// pastRefusal returns the deadline of a lock's holder whose session a server has refused as expired. Its library knows from then
// on, so neither the cause of the expiry nor later faults of the network excuse it.
func (q *queues) pastRefusal(g, rival *grant, notice time.Duration) []overstay {
	n := q.basis(g)
	if g.election || notice == 0 || n == nil || n.removal != withSession || q.mayCallService(g) {
		return nil
	}
	refusal := last(q.requestsBetween(g.client, g.from, g.until), func(op *history.Op) bool {
		return isHandshake(op) && op.Status == history.Fail && op.Session == n.session
	})
	if refusal == nil {
		return nil
	}
	allowed := max(notice-reaction, reaction) // a session timeout, as for a holder that hears nothing
	return []overstay{{
		due:   max(afterFree(refusal.ReturnAt, allowed, q.hindrances(g)), rival.at),
		shape: twoHolders, evidence: []uint64{refusal.Return, rival.evidence},
		reason: fmt.Sprintf("learned at %s that its session has expired; %s took over at %s",
			refusal.ReturnAt, who(q, rival.client), rival.at),
	}}
}

// besideRival returns the deadline of a holder that was replaced after a fault, and that nothing keeps from hearing so.
// A leader on ZooKeeper has it from noticeCheck, which needs no rival.
func (q *queues) besideRival(g, rival *grant, notice, patience time.Duration) []overstay {
	bound, shape := patience, twoHolders
	if g.election {
		shape = twoLeaders
	}
	if q.hasSessions() {
		n := q.basis(g)
		if g.election || n == nil || n.removal != withSession {
			return nil
		}
		bound = notice
	}
	if bound == 0 || len(q.faults) == 0 || rival.from < q.faults[0].On.Seq {
		return nil
	}
	return []overstay{{
		due: afterFree(rival.at, bound, q.disturbances(g)), shape: shape, evidence: []uint64{rival.evidence},
		reason: fmt.Sprintf("no fault has been active for %s; %s took over at %s", bound, who(q, rival.client), rival.at),
	}}
}
