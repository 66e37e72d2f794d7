package supervisor

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The values of recorded.Absence.How.
const (
	howRefused     = "refused"
	howUnresolved  = "unresolved"
	howDown        = "down"
	howUnreachable = "unreachable"
	howStarting    = "starting"
	howDisturbed   = "disturbed"
	howSessionLost = "session-lost"
)

// IsLostSession reports whether a server has missed ZooKeeper, because a fault has cost it its session.
func IsLostSession(a *recorded.Absence) bool { return a != nil && a.How == howSessionLost }

// Describe returns an absence as a clause about the server that missed the one with this name.
func Describe(a *recorded.Absence, name string) string {
	switch a.How {
	case howRefused:
		return "its connection to " + name + " was refused"
	case howUnresolved:
		return name + " was stopped, so its name did not resolve"
	case howStarting:
		return name + " had restarted earlier, and may not have been ready"
	case howSessionLost:
		return "a fault had cut it off from ZooKeeper"
	case howDisturbed:
		return "a fault had hit " + name
	}
	return name + " was " + a.How
}

// Fault is a fault of the run, as far as it can explain an exit.
type Fault struct {
	From, Until clock.Instant
	Servers     []int // that it may have hit
	Stops       bool  // it ends their processes
	Separates   bool  // it keeps them from talking to others
}

func (f Fault) hits(v *server) bool { return slices.Contains(f.Servers, v.number) }

func wasHit(v *server, faults []Fault) bool {
	return slices.ContainsFunc(faults, func(f Fault) bool { return f.hits(v) })
}

// contact is a server that another has ever tried to reach, and how the current incarnation has fared with it.
type contact struct {
	peer        int
	connectedAt clock.Instant // for the first time, or Never
	failure     string        // of the latest attempt: howRefused, howUnresolved or none
}

func (v *server) contact(peer int) *contact {
	if i := slices.IndexFunc(v.contacts, func(c contact) bool { return c.peer == peer }); i >= 0 {
		return &v.contacts[i]
	}
	return nil
}

func (s *Supervisor) contacted(v *server, e Event) {
	if e.Peer == v.number {
		return
	}
	if v.contact(e.Peer) == nil {
		v.contacts = append(v.contacts, contact{peer: e.Peer, connectedAt: clock.Never})
	}
	switch c := v.contact(e.Peer); e.Kind {
	case Connected:
		c.connectedAt, c.failure = min(c.connectedAt, s.now), ""
	case Refused:
		c.failure = howRefused
	case Unresolved:
		c.failure = howUnresolved
	}
}

// needs returns the servers that one depends on or has tried to reach, and those that these need, the nearest first.
func (s *Supervisor) needs(v *server) []*server {
	all := []*server{v}
	add := func(n int) {
		if peer := s.server(n); !slices.Contains(all, peer) {
			all = append(all, peer)
		}
	}
	for i := 0; i < len(all); i++ {
		for _, n := range all[i].DependsOn {
			add(n)
		}
		for _, c := range all[i].contacts {
			add(c.peer)
		}
	}
	return slices.DeleteFunc(all[1:], (*server).isDone)
}

// absence returns the best evidence that a server which exits now has missed another, or nil.
func (s *Supervisor) absence(v *server, faults []Fault) (best *recorded.Absence) {
	if s.Policy.Estimates || len(faults) == 0 {
		return nil
	}
	for _, peer := range s.needs(v) {
		switch a := s.absenceOf(peer, v, faults); {
		case a.AtStart:
			return &a
		case a.How != "" && (best == nil || best.How == howDisturbed && a.How != howDisturbed):
			best = &a
		}
	}
	return best
}

func (s *Supervisor) absenceOf(peer, v *server, faults []Fault) recorded.Absence {
	c := v.contact(peer.number)
	if c == nil {
		c = &contact{connectedAt: clock.Never}
	}
	stopped, separated := peer.incarnations > 1, false
	interrupted := false // a fault came when it had its connection already
	for _, f := range faults {
		stops, separates := f.Stops && f.hits(peer), f.Separates && (f.hits(peer) || f.hits(v))
		stopped = stopped || stops
		separated = separated || separates && f.Until > v.StartedAt
		interrupted = interrupted || (stops || separates) && f.From > c.connectedAt
	}
	// A database that recovers accepts a connection, and then rejects its first request.
	connected := c.connectedAt != clock.Never
	hasWorked := connected && s.now.Sub(c.connectedAt) > s.Policy.StayUp

	a := recorded.Absence{Server: peer.number}
	switch {
	case c.failure != "":
		a.How = c.failure
	case peer.State == Down || peer.State == Quit:
		a.How = howDown
	case separated:
		a.How = howUnreachable
	case stopped && !connected && peer.StartedAt > v.StartedAt:
		a.How = howDown
	case stopped && connected && !hasWorked && (peer.provenAt == 0 || peer.provenAt > c.connectedAt):
		a.How = howStarting
	case stopped || wasHit(peer, faults):
		a.How = howDisturbed
		return a
	default:
		return a
	}
	declared := slices.Contains(v.DependsOn, peer.number) || a.How == howUnresolved
	a.AtStart = declared && (v.incarnations > 1 || s.starting) && !interrupted && (!hasWorked || a.How == howUnreachable)
	return a
}

// lostTouch reports whether a fault of the server itself can have spoiled what it has at another, such as a session or a lease.
func (s *Supervisor) lostTouch(v *server, faults []Fault) bool {
	connected := slices.ContainsFunc(v.contacts, func(c contact) bool { return c.connectedAt != clock.Never })
	return !s.Policy.Estimates && connected && wasHit(v, faults)
}
