package excuses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds evidence that a holder was deposed before its rival began.

// began returns when both believed that they held it.
func (c *Case) began() (position uint64, at clock.Instant) {
	return max(c.Hold.From, c.By), max(c.Hold.At, c.At)
}

// toldToStop: a program that is told to stop may close its session without a declaration.
func toldToStop(x *held.Index, c *Case) *Evidence {
	if _, at := c.began(); at < x.StoppedAt() {
		return nil
	}
	return evidence(x.Censuses[0].Seq, "the programs were told to stop at %s", x.StoppedAt())
}

// endedByForce: every lock has two holders when an operator ends a session or a lease early, so a finding would say nothing
// about this one. That does not hold for a client that had heard of the end before its declaration.
func endedByForce(x *held.Index, c *Case) *Evidence {
	for _, end := range lostSessions(x, c) {
		refusal := x.Refusal(c.Client, end.Session, 0, c.Hold.From)
		if x.ExpiredByForce(end.Session, end.At) && (refusal == nil || refusal.Return > c.Hold.From) {
			return evidence(end.Seq, "session %s of %s was ended without warning at %s", end.Session, x.HostName(c.Client), end.At)
		}
	}
	return reportedEnd(x, c, func(s *history.ServiceEvent) bool { return s.Kind == history.LeaseRevoked && s.By == 0 })
}

// reportedEnd finds the service's report that a lease of the holder ended in a given way. A slow server may report it after
// the next holder has the lock, so a report before the release counts too.
func reportedEnd(x *held.Index, c *Case, how func(*history.ServiceEvent) bool) *Evidence {
	by := c.By
	if c.Hold.Until != held.Endless {
		by = max(by, c.Hold.Until)
	}
	for _, f := range x.LeaseEnds() {
		if f.Client == c.Client && c.From <= f.Seq && f.Seq < by && how(f.Service) {
			return evidence(f.Seq, "lease %x of %s ended at %s", f.Service.Lease, x.HostName(c.Client), f.At)
		}
	}
	return nil
}

// goneNode returns the holder's node, if that was deleted before the overlap.
func goneNode(c *Case) *held.Node {
	if position, _ := c.began(); c.Kind&inferred != 0 && c.Hold.Node() != nil && c.Hold.Node().Deleted <= position {
		return c.Hold.Node()
	}
	return nil
}

func deletedByOutsider(x *held.Index, c *Case) *Evidence {
	n := goneNode(c)
	if n == nil || n.Removal != held.ByRequest {
		return nil
	}
	if slices.ContainsFunc(x.Deleters(n), func(client int) bool { return x.HasHeld(client, c.Hold.Name) }) {
		return nil
	}
	return evidence(n.Deleted, "a process that never held it deleted %s at %s", n.Path, x.TimeOf(n.Deleted))
}

func sessionLost(x *held.Index, c *Case) *Evidence {
	lost := lostSessions(x, c)
	if len(lost) == 0 {
		return nil
	}
	return evidence(lost[0].Seq, "session %s of %s had begun to close at %s", lost[0].Session, x.HostName(c.Client), lost[0].At)
}

// leaseExpired believes a reported expiry only for a client that does not declare its leases. For one that does, the times
// decide, so that an early expiry is a bug.
func leaseExpired(x *held.Index, c *Case) *Evidence {
	reported := reportedEnd(x, c, func(s *history.ServiceEvent) bool {
		return s.Kind == history.LeaseRevoked && s.By != c.Client || s.Kind == history.LeaseExpired && len(x.Leases(c.Client)) == 0
	})
	if n := goneNode(c); n != nil && !x.ZooKeeper && n.Removal != held.ByRequest {
		return evidence(n.Deleted, "its node %s went with its lease at %s", n.Path, x.TimeOf(n.Deleted))
	}
	lease := leaseAtRisk(x, c)
	if reported != nil || lease == nil {
		return reported
	}
	e := evidence(lease.Seq, "the lease of %s (%s from %s)", x.HostName(c.Client), lease.Guest.TTL, lease.Guest.Since)
	if held.LeaseEnd(lease) <= c.At {
		e.How += " had run out"
		return e
	}
	for _, f := range x.Faults() {
		meanwhile := f.On.At <= c.At && (lease.Guest.Since <= f.End() || c.Hold.Election && f.Is("clockjump"))
		if meanwhile && f.On.Fault.AffectsClock() && touches(x, f, c.Client, c.Hold.Name) {
			e.How, e.Proof = fmt.Sprintf("%s could end early by a clock that was wrong from %s", e.How, f.On.At), append(e.Proof, f.On.Seq)
			return e
		}
	}
	return nil
}

// leaseAtRisk returns the lease on which a hold rested when the overlap began, if its end can have let the rival in.
// One that was requested after the rival's declaration cannot.
// Nor can that of an earlier hold, if this attempt began after the rival's hold.
func leaseAtRisk(x *held.Index, c *Case) *history.Fact {
	h := c.Hold
	_, at := c.began()
	lease := x.LeaseOf(h, at)
	if lease == nil || lease.Guest.Since > c.At {
		return nil
	}
	previous := held.Last(x.Holds(), func(o *held.Hold) bool { return o.Client == h.Client && o.Name == h.Name && o.From < h.From })
	if previous != nil && lease.Seq < previous.Until && h.Start > c.By {
		return nil
	}
	return lease
}

// mayBeDeposed is the evidence of any row about a session or a lease.
func mayBeDeposed(x *held.Index, c *Case) *Evidence {
	return cmp.Or(sessionLost(x, c), leaseExpired(x, c), faultOnUnseenLease(x, c))
}

func deposedWithSameToken(x *held.Index, c *Case) *Evidence {
	if c.Hold.Token == 0 || c.Hold.Token != c.Rival.Token {
		return nil
	}
	return mayBeDeposed(x, c)
}

func deposedWhilePaused(x *held.Index, c *Case) *Evidence {
	if e := cmp.Or(sessionLost(x, c), leaseExpired(x, c)); e != nil {
		for _, f := range x.Faults() {
			if f.Is("pause") && f.Hits(c.Client) && f.On.Seq < c.By && c.At <= f.End() {
				return &Evidence{How: fmt.Sprintf("%s, and it was paused since %s", e.How, f.On.At), Proof: append(e.Proof, f.On.Seq)}
			}
		}
	}
	return nil
}

// faultOnUnseenLease: a library may keep a lease that the history does not show. Only a fault can have ended it, and only until
// the client could have reconnected. The holder of a lock need not talk to the service, so any fault during its hold counts.
func faultOnUnseenLease(x *held.Index, c *Case) *Evidence {
	if !mayHaveUnseenLease(x, c) || c.Hold.Start > c.By {
		return nil
	}
	_, since := c.began()
	if !c.Hold.Election {
		since = c.Hold.At
	}
	for _, f := range slices.Backward(x.Faults()) {
		// On ZooKeeper alone, such a lease is one that programs measure with their clocks.
		timed := f.On.Fault.AffectsClock() || stops(f, c.Hold)
		if !timed && x.ZooKeeper && !c.Hold.MayRestOnServers() {
			continue
		}
		if f.On.Seq < c.By && since <= recoveredBy(f) && touches(x, f, c.Client, c.Hold.Name) {
			return evidence(f.On.Seq, "no lease is recorded (with p.Lease, or the declaration lease), so the fault %s at %s may have made one expire",
				f.On.Fault.Kind, f.On.At)
		}
	}
	return nil
}

func mayHaveUnseenLease(x *held.Index, c *Case) bool {
	switch {
	case len(x.Leases(c.Client)) > 0, c.Rival != nil && len(x.Leases(c.Rival.Client)) > 0:
		return false
	case c.Kind == LeaderOverlap:
		return c.Hold.Node() == nil || !x.ZooKeeper
	}
	return c.Hold.MayRestOnServers()
}

// recoveredBy returns by when a client can have reconnected after a fault. It may have backed off for as long as that lasted.
func recoveredBy(f held.Fault) clock.Instant {
	if f.Felt == clock.Never || f.Is("clockjump") {
		return clock.Never
	}
	return f.Felt.Add(f.End().Sub(f.On.At) + held.RetryGap)
}

// touches reports whether a fault was on the service, on a process, on its link, or on a clock that may measure its lease under
// a name. That is the clock of any process which is not shown to be occupied elsewhere. The kill of a process does not count:
// its next incarnation believes nothing yet.
func touches(x *held.Index, f held.Fault, client int, name string) bool {
	switch fault := f.On.Fault; {
	case fault.AffectsClock():
		site := x.SiteOf(name)
		belongs := func(p wire.Path) bool { return !site.Known || site.Has(p) }
		return len(f.Hit) == 0 || slices.ContainsFunc(f.Hit, func(o int) bool { return o < 0 || o == client || !x.IsElsewhere(o, name, belongs) })
	case f.Hits(client) && client > 0:
		return !f.Is("kill", "restart", "powerloss") && !fault.IsGraceful() || len(f.On.Hosts.Servers) > 0
	case len(f.Hit) == 0: // a link, or an operator's action
		isOther := func(t history.Target) bool { return t.Kind == "client" && t.Index != client }
		isOwn := func(t history.Target) bool { return t.Kind == "client" && t.Index == client }
		return isOwn(fault.From) || isOwn(fault.To) || !isOther(fault.From) && !isOther(fault.To)
	}
	return len(f.On.Hosts.Servers) > 0
}

func partyLost(x *held.Index, c *Case) *Evidence {
	who := x.HostName(c.Client)
	if death, died := x.Died.After(c.Client, c.From); died && death < c.By {
		return evidence(death, "%s was killed at %s", who, x.TimeOf(death))
	}
	for _, s := range x.Sessions(c.Client) {
		for _, end := range []*history.Fact{s.Expired, s.Closed} {
			if end != nil && c.From < end.Seq && end.Seq < c.By && !isBystander(x, s, end, c.By) {
				return evidence(end.Seq, "%s lost its session at %s", who, end.At)
			}
		}
	}
	for _, f := range x.Faults() {
		meanwhile := f.On.Seq < c.By && x.TimeOf(c.From) <= recoveredBy(f)
		if len(x.Sessions(c.Client)) == 0 && meanwhile && touches(x, f, c.Client, c.Name) {
			return evidence(f.On.Seq, "the fault %s at %s may have ended a lease of %s", f.On.Fault.Kind, f.On.At, who)
		}
	}
	return nil
}

func isBrief(h *held.Hold) bool { return h.Election && h.EndAt.Sub(h.At) < held.LateCallback }

func lateCallback(_ *held.Index, c *Case) *Evidence {
	if !isBrief(c.Hold) {
		return nil
	}
	return evidence(c.Hold.Until, "it stepped down at %s", c.Hold.EndAt)
}
