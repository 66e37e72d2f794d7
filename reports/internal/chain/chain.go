package chain

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Anchor is an event of the evidence: an operation, or the failure of a process.
type Anchor struct {
	Process     int
	From, Until clock.Instant // of a failure: from the start of the process
	Failure     bool
	Alone       bool   // only its own calls are wanted
	Message     string // what the program said about its failure
	Value       string // the unique value that an operation writes, if any
	Read        string // the one that it has read, if any
}

// Reason is why a call is shown. The lower, the more it explains.
type Reason int

// The reasons.
const (
	Own       Reason = iota // the anchor consists of it, or follows it
	Conflicts               // it touches the same object as another link, and one of the two writes
	Carries                 // it contains the anchor's value
	Nested                  // a server made it while it served another link
	Earlier                 // it led to what another link has read
	Nearby                  // it is only worth unfolding
)

// Link is a call that bears on the violation.
type Link struct {
	*protocol.Call
	Reason  Reason
	Object  protocol.Object // on which it conflicts with a call of the anchor
	Value   string          // that it carries
	InReply bool            // only the reply has the value
	Of      string          // the value of the first anchor that it bears on, if that has one
	Removes bool            // it replaces or deletes the object that had that value last
}

// How far the search goes.
const (
	maxOwn      = 6 // calls of one operation
	maxNested   = 8 // calls for one request
	maxDepth    = 3 // servers behind servers
	maxRivals   = 2 // writes that conflict with one call
	maxCarriers = 4 // of the first calls with a value, and of the last
	maxNearby   = 30
	// recent is how long before a failure a call may have ended.
	recent = 2 * time.Second
)

type search struct {
	calls []*protocol.Call
	links []*Link
	of    string // the value of the current anchor
}

// Follow returns the calls that bear on the anchors, ordered by Reason.
func Follow(calls []*protocol.Call, anchors []Anchor) []*Link {
	s := &search{calls: filter(calls, func(c *protocol.Call) bool { return c.Effect != protocol.Routine || c.Failed })}
	for _, a := range anchors {
		own := s.own(a)
		s.of = a.Value
		family := slices.Clone(own)
		for _, c := range own {
			s.add(c, Own)
			family = append(family, s.descend(c, maxDepth)...)
		}
		if a.Value != "" { // it tells its own story, and all other values go to the same objects
			a.Value = s.traceable(a.Value, own)
			s.followValue(a)
		} else if !a.Alone {
			s.findConflicts(family)
			s.followMention(a)
			s.findSource(a.Read, own)
		}
		for _, c := range last(filter(s.calls, func(c *protocol.Call) bool { return c.Request.Sent <= a.Until }), maxNearby) {
			s.add(c, Nearby)
		}
	}
	sorting.Stable(s.links, func(a, b *Link) int { return cmp.Compare(a.Reason, b.Reason) })
	return s.links
}

// add returns the one link of a call, which keeps its best reason.
func (s *search) add(c *protocol.Call, why Reason) *Link {
	i := slices.IndexFunc(s.links, func(l *Link) bool { return l.Call == c })
	if i < 0 {
		i, s.links = len(s.links), append(s.links, &Link{Call: c, Reason: why, Of: s.of})
	}
	if s.links[i].Reason == Nearby && why != Nearby {
		s.links[i].Of = s.of
	}
	s.links[i].Reason = min(s.links[i].Reason, why)
	return s.links[i]
}

func (s *search) own(a Anchor) []*protocol.Call {
	if a.Failure {
		return s.lastHeard(a)
	}
	own := filter(s.calls, func(c *protocol.Call) bool {
		return c.From.Process == a.Process && a.From <= c.Request.Sent && c.Request.Sent < a.Until
	})
	if len(own) > 0 && !own[0].Decoded { // the others are handshakes and redirections, for all that is known
		return last(own, 1)
	}
	return last(own, maxOwn)
}

// lastHeard returns the call by which a process last learned something before it failed, and its last one that is open.
func (s *search) lastHeard(a Anchor) []*protocol.Call {
	var heard, open []*protocol.Call
	latest := max(a.From, a.Until.Add(-recent))
	for _, c := range s.calls {
		at := c.Request.Arrived
		switch {
		case c.From.Process == a.Process && !c.OneWay && a.From <= c.Request.Sent && c.Request.Sent < a.Until:
			if at = ended(c); at > a.Until {
				open = []*protocol.Call{c}
			}
		case c.To.Process != a.Process:
			continue
		}
		if latest <= at && at <= a.Until {
			heard, latest = []*protocol.Call{c}, at
		}
	}
	if len(heard) > 0 && len(open) > 0 && open[0].Request.Sent < heard[0].Request.Sent { // it has given up on that one
		return heard
	}
	return append(heard, open...)
}

// ended returns when the caller learned how its call had ended, or clock.Never.
func ended(c *protocol.Call) clock.Instant {
	if c.Reply != nil {
		return min(c.Reply.Began, c.Closed) // a client may act on a status, and never read the body
	}
	return c.Closed
}

// served returns when the server was done with a call. Without a reply that is a guess.
func served(c *protocol.Call) clock.Instant {
	switch {
	case c.Reply != nil:
		return c.Reply.Sent
	case c.OneWay || c.Request.Arrived == clock.Never:
		return c.Request.Arrived
	}
	return min(c.Closed, c.Request.Arrived.Add(recent))
}

func filter(calls []*protocol.Call, keep func(*protocol.Call) bool) (kept []*protocol.Call) {
	for _, c := range calls {
		if keep(c) {
			kept = append(kept, c)
		}
	}
	return kept
}

func last(calls []*protocol.Call, n int) []*protocol.Call { return calls[max(0, len(calls)-n):] }
