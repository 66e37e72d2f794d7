package held

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Session is a session of ZooKeeper. An event that has not happened is nil.
type Session struct {
	ID         wire.SessionID
	Client     int           // the first that used it
	Used       bool          // some operation was made in it; otherwise Client is unknown
	Handshakes []*history.Op // the successful ones, one for each connection

	Expired  *history.Fact   // a leader decided that it had timed out
	Closings []*history.Fact // a leader proposed its end, for any reason; the next leader may do so again
	Closed   *history.Fact   // the first server applied its end
}

// Session returns the one with an id. It is empty if the history does not have it.
func (x *Index) Session(id wire.SessionID) *Session {
	if s := x.sessions[id]; s != nil {
		return s
	}
	return &Session{ID: id}
}

// Sessions returns those of a client, in the order of their first use.
func (x *Index) Sessions(client int) []*Session { return x.sessionsOf[client] }

// Opened returns the position of the first handshake, or 0.
func (s *Session) Opened() uint64 {
	if len(s.Handshakes) == 0 {
		return 0
	}
	return s.Handshakes[0].Call
}

// LastHeard returns when the client last got a message in the session, and the timeout. Both are 0 if they are not recorded.
func (s *Session) LastHeard() (at clock.Instant, timeout time.Duration) {
	hello := Last(s.Handshakes, func(op *history.Op) bool { return op.Detail != nil })
	if hello == nil {
		return 0, 0
	}
	return hello.Detail.HeardAt, time.Duration(hello.Detail.TimeoutMillis) * time.Millisecond
}

func (x *Index) addRequest(op *history.Op) {
	handshake := op.Kind == history.Wire && IsHandshake(op)
	x.ZooKeeper = x.ZooKeeper || handshake
	if op.Session == 0 {
		return
	}
	s := x.Session(op.Session)
	if !s.Used {
		s.Client, s.Used = op.Client, true
		x.sessions[s.ID], x.sessionsOf[s.Client] = s, append(x.sessionsOf[s.Client], s)
	}
	if handshake && op.Status == history.OK {
		s.Handshakes = append(s.Handshakes, op)
	}
}

func (x *Index) addSessionEnd(f *history.Fact) {
	s := x.Session(f.Session)
	x.sessions[s.ID] = s
	switch f.Kind {
	case history.SessionExpired:
		s.Expired = cmp.Or(s.Expired, f)
	case history.SessionClosing:
		s.Closings = append(s.Closings, f)
	case history.SessionClosed:
		s.Closed = cmp.Or(s.Closed, f)
	}
}

// Closings returns those of all sessions of a client between two positions, in order.
func (x *Index) Closings(client int, from, to uint64) (all []*history.Fact) {
	for _, s := range x.sessionsOf[client] {
		for _, f := range s.Closings {
			if from < f.Seq && f.Seq < to {
				all = append(all, f)
			}
		}
	}
	slices.SortFunc(all, func(a, b *history.Fact) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// Leases returns the LeaseGranted facts of a client, in order.
func (x *Index) Leases(client int) []*history.Fact { return x.leases[client] }

// LeaseEnds returns the expiries and revocations that the service has reported, in order.
func (x *Index) LeaseEnds() []*history.Fact { return x.leaseEnds }

// OnLeases reports whether holds rest on leases, and not on ZooKeeper's sessions.
func (x *Index) OnLeases() bool { return x.GuestServers || len(x.leases) > 0 }

// LeaseOf returns the grant of a hold's lease that was requested last, up to an instant. It is nil if there is none.
func (x *Index) LeaseOf(h *Hold, by clock.Instant) (last *history.Fact) {
	for _, g := range x.leases[h.Client] {
		if g.Seq >= h.Until || g.Guest.Since > by || x.Died.Between(h.Client, g.Seq, h.From) {
			continue
		}
		if last == nil || last.Guest.Since <= g.Guest.Since {
			last = g
		}
	}
	return last
}

// LeaseEnd is the earliest instant at which a service with correct clocks may end a lease.
func LeaseEnd(grant *history.Fact) clock.Instant { return grant.Guest.Since.Add(grant.Guest.TTL) }

// LostBy reports whether, during a hold and by an instant, a session of its process began to close or its lease ran out.
func (x *Index) LostBy(h *Hold, at clock.Instant) bool {
	if lost := x.Closings(h.Client, h.From, h.Until); len(lost) > 0 && lost[0].At <= at {
		return true
	}
	lease := x.LeaseOf(h, at)
	return lease != nil && LeaseEnd(lease) <= at
}

// LostLocks counts the sessions and leases that ended while their client believed that it held a lock.
func (x *Index) LostLocks() (n int) {
	for _, h := range x.Locks() {
		n += len(x.Closings(h.Client, h.From, h.Until))
		if lease := x.LeaseOf(h, clock.Never); lease != nil && h.Release != nil && LeaseEnd(lease) <= h.EndAt {
			n++
		}
	}
	return n
}
