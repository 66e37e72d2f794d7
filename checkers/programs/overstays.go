package programs

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

const twoHolders = "two holders"

// overstay is a deadline by which a holder should have known that it is deposed.
type overstay struct {
	due           clock.Instant // clock.Never if it never had the chance
	shape, reason string
	evidence      []uint64
}

func checkLeaderOverstays(x *run, r *checkers.Result) {
	if x.HoldRules && slices.ContainsFunc(x.Facts, func(f history.Fact) bool { return f.Kind == history.DeclaredLeader }) {
		x.checkOverstays(LeaderNotified, r)
	}
}

// checkOverstays finds the leaders, or the holders of locks, that go on after their session or lease although they could have noticed.
func (x *run) checkOverstays(rule string, r *checkers.Result) {
	for _, g := range x.Holds() {
		if g.Election != (rule == LeaderNotified) || len(x.Censuses) == 0 {
			continue
		}
		if !g.Election && g.Node() != nil && g.Node().Removal == held.WithSession && g.Node().Deleted < g.Until {
			r.Threat(holderLost, 1)
		}
		end := min(g.EndAt, x.StoppedAt())
		if end.Sub(g.At) < held.Prompt {
			continue
		}
		all := x.overstays(g, x.Censuses[0].Guest.Notice, x.stallTime())
		i := slices.IndexFunc(all, func(o overstay) bool { return o.due < end })
		if i < 0 {
			continue
		}
		o, verb := all[i], "holds"
		if g.Election {
			verb = "leads"
		}
		r.Find(rule, o.shape, outcome.Bug, append(o.evidence, g.Evidence), "at %s %s still %s %s, although it is running and %s",
			o.due, who(r, g.Client), verb, g.Name, o.reason)
	}
}

// awaitsOverstay reports whether a deposed holder has not let go, and still has time to.
func (m *moment) awaitsOverstay(patience time.Duration) bool {
	return m.HoldRules && slices.ContainsFunc(m.Holds(), func(g *held.Hold) bool {
		if g.EndAt != clock.Never {
			return false
		}
		all := m.overstays(g, LongestLease(m.Log)+held.Reaction, patience)
		return len(all) > 0 && !slices.ContainsFunc(all, func(o overstay) bool { return o.due < m.now })
	})
}

// overstays returns the deadlines of a hold. Notice is how long a connected client may take. Patience applies where neither a
// session nor a lease is known, and is 0 if the run has not waited for progress.
func (x *run) overstays(g *held.Hold, notice, patience time.Duration) []overstay {
	rival := x.replacement(g)
	all := x.pastSession(g, rival)
	if rival != nil {
		all = slices.Concat(all, x.pastLease(g, rival), x.besideRival(g, rival, notice, patience), x.pastRefusal(g, rival, notice))
	}
	if len(all) > 0 && x.isFenced(g) {
		return nil
	}
	return all
}

// replacement returns the first grant that shows a holder to be deposed, or nil. A later declaration alone does not: it may be
// that of the former holder, which was paused.
func (x *run) replacement(g *held.Hold) *held.Hold {
	n := x.Basis(g)
	for _, o := range x.Holds() {
		rivals := o.Client != g.Client && o.Name == g.Name && o.Election == g.Election && !(g.Shared && o.Shared)
		if !rivals || o.From < g.From || o.From > g.Until {
			continue
		}
		switch {
		case n != nil:
			if n.Deleted < o.From {
				return o
			}
		case g.Permits() > 1:
		case o.Start > g.From || o.EndAt >= min(g.EndAt, x.StoppedAt()):
			return o
		}
	}
	return nil
}

// pastSession returns the deadline of a holder whose ZooKeeper session has timed out. Its clock could tell it.
func (x *run) pastSession(g, rival *held.Hold) []overstay {
	n := x.Basis(g)
	if n == nil || n.Removal != held.WithSession || n.Deleted > g.Until || !x.timedOut(n) || x.mayCallService(g) {
		return nil
	}
	if rival == nil && (n != g.Node() || n.Deleted < g.Start) { // nothing shows that the hold depends on this node
		return nil
	}
	if n == g.Node() {
		if _, read := x.successor(g); read != nil { // it was connected, in a new session: see checkReplaced
			return nil
		}
	}
	hello := held.Last(x.Requests(g.Client, 0, checkers.Endless), func(op *history.Op) bool {
		return held.IsHandshake(op) && op.Session == n.Session && op.Status == history.OK && op.Detail != nil
	})
	if hello == nil || hello.Detail.TimeoutMillis == 0 {
		return nil
	}
	heard, timeout := hello.Detail.HeardAt, time.Duration(hello.Detail.TimeoutMillis)*time.Millisecond
	since, hindered := max(heard, g.At), x.hindrances(g)
	o := overstay{
		due:   max(afterFree(since, timeout+held.Reaction, hindered), x.TimeOf(n.Deleted)),
		shape: partitioned, evidence: []uint64{n.Deleted},
		reason: fmt.Sprintf("has heard nothing in its session of %s since %s; the session expired at %s",
			timeout, heard, x.TimeOf(n.Deleted)),
	}
	if rival != nil {
		o.due = min(o.due, max(afterFree(since, timeout+held.Prompt, hindered), rival.At))
		o.reason += fmt.Sprintf(", and %s took over at %s", who(x, rival.Client), rival.At)
		o.evidence = append(o.evidence, rival.Evidence)
	}
	return []overstay{o}
}

// timedOut reports whether the session of a node expired, and no operator made it.
func (x *run) timedOut(n *held.Node) bool {
	i := slices.IndexFunc(x.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired && f.Session == n.Session })
	return i >= 0 && !slices.ContainsFunc(x.Faults(), func(s held.Fault) bool {
		hits := s.On.Hosts != nil && slices.Contains(s.On.Hosts.Clients, n.Client)
		return hits && s.On.Fault.Is("expire") && n.Opened < s.On.Seq && s.On.At <= x.Facts[i].At
	})
}

// pastLease returns the deadline of a holder whose last declared lease has run out. It takes a rival to prove that, because
// a library may renew a lease unseen.
func (x *run) pastLease(g, rival *held.Hold) []overstay {
	var lease *history.Fact
	for i := range x.Facts {
		f := &x.Facts[i]
		granted := f.Kind == history.LeaseGranted && f.Guest != nil && f.Client == g.Client
		if granted && f.Seq < g.Until && !x.Died.Between(g.Client, f.Seq, g.From) {
			lease = f
		}
	}
	if lease == nil {
		return nil
	}
	excused := x.hindrances(g)
	if x.mayCallService(g) {
		excused = x.disturbances(g)
	}
	return []overstay{{
		due:   max(afterFree(max(lease.At, g.At), lease.Guest.TTL+held.Reaction, excused), rival.At.Add(held.Reaction)),
		shape: "its lease ran out", evidence: []uint64{lease.Seq, rival.Evidence},
		reason: fmt.Sprintf("its lease of %s was last renewed at %s; %s took over at %s",
			lease.Guest.TTL, lease.At, who(x, rival.Client), rival.At),
	}}
}

// pastRefusal returns the deadline of a lock's holder whose session a server has refused as expired. Its library knows from then
// on, so neither the cause of the expiry nor later faults of the network excuse it.
func (x *run) pastRefusal(g, rival *held.Hold, notice time.Duration) []overstay {
	n := x.Basis(g)
	if g.Election || notice == 0 || n == nil || n.Removal != held.WithSession || x.mayCallService(g) {
		return nil
	}
	refusal := held.Last(x.Requests(g.Client, g.From, g.Until), func(op *history.Op) bool {
		return held.IsHandshake(op) && op.Status == history.Fail && op.Session == n.Session
	})
	if refusal == nil {
		return nil
	}
	allowed := max(notice-held.Reaction, held.Reaction) // a session timeout, as for a holder that hears nothing
	return []overstay{{
		due:   max(afterFree(refusal.ReturnAt, allowed, x.hindrances(g)), rival.At),
		shape: twoHolders, evidence: []uint64{refusal.Return, rival.Evidence},
		reason: fmt.Sprintf("learned at %s that its session has expired; %s took over at %s",
			refusal.ReturnAt, who(x, rival.Client), rival.At),
	}}
}

// besideRival returns the deadline of a holder that was replaced after a fault, and that nothing keeps from hearing so.
// A leader on ZooKeeper has it from noticeCheck, which needs no rival.
func (x *run) besideRival(g, rival *held.Hold, notice, patience time.Duration) []overstay {
	bound, shape := patience, twoHolders
	if g.Election {
		shape = twoLeaders
	}
	if x.ZooKeeper {
		n := x.Basis(g)
		if g.Election || n == nil || n.Removal != held.WithSession {
			return nil
		}
		bound = notice
	}
	if bound == 0 || len(x.Faults()) == 0 || rival.From < x.Faults()[0].On.Seq {
		return nil
	}
	return []overstay{{
		due: afterFree(rival.At, bound, x.disturbances(g)), shape: shape, evidence: []uint64{rival.Evidence},
		reason: fmt.Sprintf("no fault has been active for %s; %s took over at %s", bound, who(x, rival.Client), rival.At),
	}}
}
