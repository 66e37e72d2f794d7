package excuses

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// Expiry is evidence that the service may have taken a lock from its holder. Two holders after an expiry are a limitation
// of every such lock; without one they are a bug.
type Expiry struct {
	Shape string // ends the signature
	How   string // ends the message
	Proof []uint64
}

// Excuse returns the expiry that let a second client in: that of the client which was granted the lock first, before the
// other's acquire returned. The tokens of exclusive holders show who was first. Otherwise it may have been either, because a partitioned client
// can learn of its grant long after it has lost it.
func (e *Index) Excuse(a, b *history.Op) *Expiry {
	tokens := a.Token > 0 && b.Token > 0 && a.Token != b.Token && e.permits.Exclusive(a) && e.permits.Exclusive(b)
	if tokens && b.Token < a.Token {
		a, b = b, a
	}
	if x := e.ExpiredBefore(a, b); x != nil || tokens {
		return x
	}
	return e.ExpiredBefore(b, a)
}

// ExpiredBefore returns how the lock of an acquire expired before another operation ended, or nil.
func (e *Index) ExpiredBefore(acquire, other *history.Op) *Expiry {
	if lost := e.lost(acquire.Client, held.Requested(acquire), endOf(other)); len(lost) > 0 {
		f := lost[0]
		how := fmt.Sprintf("; session %s of %s had begun to close at %s", f.Session, history.ClientName(acquire.Client), f.At)
		return &Expiry{afterSessionLoss, how, []uint64{f.Seq}}
	}
	if x := e.endedByService(acquire, other); x != nil {
		return x
	}
	lease := e.leaseOf(acquire, timeOf(other))
	if lease == nil {
		return e.unrecordedExpiry(acquire, other)
	}
	how := fmt.Sprintf("; the lease of %s (%s from %s)", history.ClientName(acquire.Client), lease.Guest.TTL, lease.Guest.Since)
	if leaseEnd(lease) <= timeOf(other) {
		return &Expiry{afterLeaseExpiry, how + " had run out", []uint64{lease.Seq}}
	}
	// A wrong clock can end a lease early. Which process measures the lease is not known, so any clock counts.
	for _, s := range e.FaultSpans() {
		if s.On.Fault.AffectsClock() && s.On.At <= timeOf(other) && lease.Guest.Since <= s.End() {
			how += fmt.Sprintf(" could end early by a clock that was wrong from %s", s.On.At)
			return &Expiry{afterLeaseExpiry, how, []uint64{lease.Seq, s.On.Seq}}
		}
	}
	return nil
}

// unrecordedExpiry excuses an overlap after a fault if neither client recorded a lease. A library may renew one unseen,
// so nothing proves that the lock was still valid. Without a fault no renewal can have failed.
func (e *Index) unrecordedExpiry(acquire, other *history.Op) *Expiry {
	if !e.guestServers || len(e.leases[acquire.Client])+len(e.leases[other.Client]) > 0 {
		return nil
	}
	if faults := e.FaultSpans(); len(faults) == 0 || timeOf(other) < faults[0].On.At {
		return nil
	}
	return &Expiry{Shape: withoutLease, How: "; no lease is recorded (with p.Lease, or the declaration lease), so a fault may have made one expire"}
}

const (
	afterSessionLoss = "after session loss"
	afterLeaseExpiry = "after lease expiry"
	withoutLease     = "without a lease"
)

// leaseOf returns the grant of an acquire's lease that was requested last, up to an instant. It is nil if there is none.
func (e *Index) leaseOf(acquire *history.Op, by clock.Instant) (last *history.Fact) {
	grants := e.leases[acquire.Client]
	if len(grants) == 0 {
		return nil
	}
	end := e.endOfHold(acquire)
	for _, g := range grants {
		sameLife := !e.died.Between(acquire.Client, g.Seq, acquire.Call)
		if g.Seq < end && sameLife && g.Guest.Since <= by && (last == nil || last.Guest.Since <= g.Guest.Since) {
			last = g
		}
	}
	return last
}

// endOfHold is the position at which the client of an acquire stops believing that it holds the lock.
func (e *Index) endOfHold(acquire *history.Op) uint64 {
	if i := slices.IndexFunc(e.holds, func(h *Hold) bool { return h.Acquire == acquire }); i >= 0 {
		return e.holds[i].Until
	}
	return endOf(acquire)
}

// leaseEnd is the earliest instant at which a service with correct clocks may end a lease.
func leaseEnd(grant *history.Fact) clock.Instant { return grant.Guest.Since.Add(grant.Guest.TTL) }

// Unexcused returns the ends of the signature and of the message for two clients that no expiry excuses.
func (e *Index) Unexcused(a, b int) (shape, how string) {
	switch {
	case len(e.leases[a])+len(e.leases[b]) > 0:
		return "with a live lease", "; no lease had run out"
	case e.guestServers:
		return withoutLease, "; no fault had begun. If this lock expires by itself, record its lease with p.Lease, or the declaration lease"
	}
	return "with a live session", ""
}

// LostHolds counts the sessions and leases that ended while their client believed that it held a lock.
func (e *Index) LostHolds() (n int) {
	for _, h := range e.holds {
		n += len(e.lost(h.Acquire.Client, h.from(), h.Until))
		if e.outlivesLease(h) {
			n++
		}
	}
	return n
}

// outlivesLease reports whether a hold is ended later than the last lease that was granted before its end.
func (e *Index) outlivesLease(h *Hold) bool {
	var last *history.Fact
	for _, g := range e.leases[h.Acquire.Client] {
		if g.Seq < h.Until {
			last = g
		}
	}
	if last == nil {
		return false
	}
	i, found := sort.Find(len(e.Ops), func(i int) int { return cmp.Compare(h.Until, e.Ops[i].Call) })
	return found && leaseEnd(last) <= e.Ops[i].CallAt
}
