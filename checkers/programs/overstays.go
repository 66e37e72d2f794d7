package programs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

const twoHolders = "two holders"

// overstay begins the contradiction of a deposed holder that misses a deadline. Its text is the reason for that deadline.
func (x *run) overstay(h *held.Hold, d excuses.Deadline, shape, reason string, evidence ...uint64) contradiction {
	return contradiction{
		Case:  excuses.Case{Kind: excuses.Overstay, Client: h.Client, Hold: h, Deadline: d, At: min(h.EndAt, x.StoppedAt()), Strict: x.strict()},
		shape: shape, text: reason, evidence: append(evidence, h.Evidence),
	}
}

// checkOverstays finds the leaders, or the holders of locks, that go on after their session or lease.
func (x *run) checkOverstays(leaders bool, r *checkers.Result) {
	for _, h := range x.Holds() {
		if h.Election != leaders || len(x.Censuses) == 0 {
			continue
		}
		if !leaders && h.LostNode() {
			r.Threat(holderLost, 1)
		}
		if h.EndAt.Sub(h.At) >= held.Prompt {
			x.showWorst(r, x.overstays(h, x.Renewed(h, x.Basis(h)), x.Censuses[0].Guest.Notice, x.stallTime()))
		}
	}
}

// showWorst judges one hold by the missed deadline that has the worst verdict. Among bugs it prefers one that needs no argument
// about how long a delay counts.
func (x *run) showWorst(r *checkers.Result, all []contradiction) {
	all = slices.DeleteFunc(all, func(c contradiction) bool { return c.Deadline.Earliest() >= c.At })
	if len(all) == 0 {
		return
	}
	rank := func(c contradiction) excuses.Result {
		result := excuses.For(x.Index, c.Case).Result
		if result == excuses.Bug && excuses.IsPlain(x.Index, c.Case) {
			result++
		}
		return result
	}
	c := slices.MaxFunc(all, func(a, b contradiction) int { return cmp.Compare(rank(a), rank(b)) })
	due, _ := excuses.Due(x.Index, c.Case)
	if due >= c.At {
		due = c.Deadline.Earliest()
	}
	rule, holds, ends, begins := holderNotified, "holds", "released", "acquired"
	if c.Hold.Election {
		rule, holds, ends, begins = LeaderNotified, "leads", "not-leading", "leading"
	}
	claim := fmt.Sprintf("at %s %s still %s %s", due, who(x, c.Client), holds, c.Hold.Name)
	if rival := x.Replacement(c.Hold); rival != nil && rival.EndAt < due { // by then the holder may be the only one again
		overlap := rival.EndAt.Sub(rival.At).Round(time.Microsecond)
		claim = fmt.Sprintf("%s %s %s beside %s for %s, and goes on", who(x, c.Client), holds, c.Hold.Name, who(x, rival.Client), overlap)
	}
	c.rule, c.text = rule, claim+", although "+c.text
	if c.Deadline.Signal == excuses.Silence {
		c.advice = fmt.Sprintf(". If it pauses while SUSPENDED, declare %s at the pause and %s after it; if it is fenced, declare its token", ends, begins)
	}
	x.decide(r, c)
}

// awaitsOverstay reports whether a deposed holder has not let go, and still has time to.
func (m *moment) awaitsOverstay(patience time.Duration) bool {
	return m.HoldRules && slices.ContainsFunc(m.Holds(), func(h *held.Hold) bool {
		if h.EndAt != clock.Never {
			return false
		}
		var deadlines []clock.Instant
		for _, c := range m.overstays(h, m.Basis(h), LongestLease(m.Log)+held.Reaction, patience) {
			c.InFull = true
			if due, binding := excuses.Due(m.Index, c.Case); binding {
				deadlines = append(deadlines, due)
			}
		}
		return len(deadlines) > 0 && slices.Min(deadlines) >= m.now
	})
}

// overstays returns the deadlines of a hold that rests on a node, which may be nil. Notice is how long a connected client may take.
// Patience applies where neither a session nor a lease is known, and is 0 if the run has not waited for progress.
func (x *run) overstays(h *held.Hold, n *held.Node, notice, patience time.Duration) []contradiction {
	rival := x.Replacement(h)
	expired := n != nil && n.Removal == held.WithSession
	var all, besideRival []contradiction
	if expired {
		all = x.pastSession(h, n, rival)
	}
	switch {
	case rival == nil || !x.HoldRules:
		return all
	case !x.ZooKeeper:
		besideRival = x.pastTakeover(h, rival, patience)
	case expired && !h.Election: // checkConnectedLeaders needs no rival
		besideRival = append(x.pastTakeover(h, rival, notice), x.pastRefusal(h, n, rival, notice)...)
	}
	all = slices.Concat(all, x.pastLease(h, rival), besideRival)
	for i := range all {
		all[i].text += fmt.Sprintf(", and %s took over at %s", who(x, rival.Client), rival.At)
		all[i].evidence = append(all[i].evidence, rival.Evidence)
	}
	return all
}

// pastSession returns the deadlines of a holder whose ZooKeeper session has timed out. Its clock could tell it.
func (x *run) pastSession(h *held.Hold, n *held.Node, rival *held.Hold) (all []contradiction) {
	s := x.Session(n.Session)
	heard, timeout := s.LastHeard()
	if n.Deleted > h.Until || timeout == 0 || s.Expired == nil || x.ExpiredByForce(s.ID, s.Expired.At) {
		return nil
	}
	if rival == nil && (n != h.Node() && n != x.Renewed(h, h.Node()) || n.Deleted < h.Start) { // nothing shows that the hold depends on this node
		return nil
	}
	if n == h.Node() {
		if _, read := x.successor(h); read != nil { // it was connected, in a new session: see checkReplaced
			return nil
		}
	}
	reason := fmt.Sprintf("it has heard nothing in its session of %s since %s; the session expired at %s", timeout, heard, x.TimeOf(n.Deleted))
	if o := x.Successor(h, n); rival == nil && o != nil && o.Path == n.Path {
		reason += fmt.Sprintf(", and %s created %s at %s", who(x, o.Client), o.Path, x.TimeOf(o.Created))
	}
	within := func(reaction time.Duration, deposed clock.Instant) contradiction {
		d := excuses.Deadline{Signal: excuses.Silence, Since: max(heard, h.At), Allowed: timeout + reaction, NotBefore: deposed}
		return x.overstay(h, d, partitioned, reason, n.Deleted)
	}
	if rival != nil && x.HoldRules {
		all = append(all, within(held.Prompt, rival.At))
	}
	return append(all, within(held.Reaction, x.TimeOf(n.Deleted)))
}

// pastLease returns the deadline of a holder whose last declared lease has run out. It takes a rival to prove that, because
// a library may renew a lease unseen.
func (x *run) pastLease(h, rival *held.Hold) []contradiction {
	lease := held.Last(x.Leases(h.Client), func(f *history.Fact) bool { return f.Seq < h.Until && !x.Died.Between(h.Client, f.Seq, h.From) })
	if lease == nil {
		return nil
	}
	ttl := lease.Guest.TTL
	d := excuses.Deadline{Signal: excuses.Lease, Since: max(lease.At, h.At), Allowed: ttl + held.Reaction, NotBefore: rival.At.Add(held.Reaction)}
	return []contradiction{x.overstay(h, d, "its lease ran out", fmt.Sprintf("its lease of %s was last renewed at %s", ttl, lease.At), lease.Seq)}
}

// pastRefusal returns the deadline of a holder whose session a server has refused as expired. It gets a session timeout, as one
// that hears nothing does.
func (x *run) pastRefusal(h *held.Hold, n *held.Node, rival *held.Hold, notice time.Duration) []contradiction {
	refusal := x.Refusal(h.Client, n.Session, h.From, h.Until)
	if refusal == nil || notice == 0 {
		return nil
	}
	d := excuses.Deadline{Signal: excuses.Refusal, Since: refusal.ReturnAt, Allowed: max(notice-held.Reaction, held.Reaction), NotBefore: rival.At}
	return []contradiction{x.overstay(h, d, twoHolders, fmt.Sprintf("it learned at %s that its session has expired", d.Since), refusal.Return)}
}

// pastTakeover returns the deadline of a holder that was replaced after a fault. Before any, the overlap itself is the finding.
func (x *run) pastTakeover(h, rival *held.Hold, allowed time.Duration) []contradiction {
	if allowed == 0 || rival.From < x.FirstFault() {
		return nil
	}
	shape := twoHolders
	if h.Election {
		shape = twoLeaders
	}
	d := excuses.Deadline{Signal: excuses.Service, Since: rival.At, Allowed: allowed}
	return []contradiction{x.overstay(h, d, shape, fmt.Sprintf("it has had %s to notice", allowed))}
}

// checkConnectedLeaders finds a leader on ZooKeeper that goes on without a node, or beside a later one, at any point of a run.
func checkConnectedLeaders(x *run, r *checkers.Result) {
	if !x.ZooKeeper || len(x.Censuses) == 0 || x.Censuses[0].Guest.Notice == 0 {
		return
	}
	terms, notice := x.Holds()[len(x.Locks()):], x.Censuses[0].Guest.Notice
	for _, h := range terms {
		if h.EndAt.Sub(h.At) <= notice {
			continue
		}
		check := func(from, to clock.Instant, shape, reason string, evidence uint64) {
			c := x.overstay(h, excuses.Deadline{Signal: excuses.Connected, Since: from, Allowed: notice}, shape, reason, evidence)
			c.At = min(to, x.TimeOf(held.Endless))
			x.showWorst(r, []contradiction{c})
		}
		for _, gap := range x.WithoutNode(h) {
			n := gap.Lost
			check(gap.From, gap.To, nodeIsGone, fmt.Sprintf("its node %s was deleted at %s", n.Path, x.TimeOf(n.Deleted)), n.Deleted)
		}
		for _, o := range terms {
			if !h.Rivals(o) || o.From < h.From || o.From > h.Until {
				continue
			}
			end := min(h.EndAt, o.EndAt)
			for _, gap := range append(x.WithoutNode(h), x.WithoutNode(o)...) {
				if gap.To >= end { // from then on, the one without a node is the one that is wrong
					end = min(end, gap.From)
				}
			}
			check(o.At, end, twoLeaders, fmt.Sprintf("%s leads it since %s", who(x, o.Client), o.At), o.Evidence)
		}
	}
}
