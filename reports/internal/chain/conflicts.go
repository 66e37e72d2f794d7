package chain

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// findConflicts adds the writes of others to the objects that the calls of one anchor touch. If those calls write too, it
// is the writes at the same time that matter. Otherwise, and if there are none, it is the last ones before a read.
func (s *search) findConflicts(family []*protocol.Call) {
	began := clock.Never
	for _, c := range family {
		began = min(began, c.Request.Arrived)
	}
	accesses := filter(family, func(c *protocol.Call) bool {
		delegates := slices.ContainsFunc(family, func(child *protocol.Call) bool { return child.Decoded && isDuring(child, c) })
		return !delegates && c.Reply != nil && !c.Failed
	})
	writes := slices.ContainsFunc(accesses, func(c *protocol.Call) bool { return c.Effect == protocol.Writes })
	if writes && s.addRivals(accesses, family, began, Conflicts) {
		s.addContestedReads(accesses)
		return
	}
	s.addRivals(filter(accesses, func(c *protocol.Call) bool { return c.Effect == protocol.Reads }), family, 0, Earlier)
}

// addContestedReads adds the reads of the objects on which a rival has conflicted. A decision may rest on their stale results.
func (s *search) addContestedReads(accesses []*protocol.Call) {
	for _, c := range accesses {
		if c.Effect == protocol.Reads && slices.ContainsFunc(s.links, func(l *Link) bool { return l.Reason == Conflicts && touches(c, l.Object) }) {
			s.add(c, Conflicts)
		}
	}
}

// addRivals adds the last writes since an instant that each access may have seen, and reports whether there are any.
func (s *search) addRivals(accesses, family []*protocol.Call, since clock.Instant, why Reason) (found bool) {
	for _, c := range accesses {
		for _, o := range c.Objects {
			rivals := filter(s.calls, func(w *protocol.Call) bool {
				inTime := since <= served(w) && w.Request.Arrived <= served(c)
				return inTime && w.Effect == protocol.Writes && w.To == c.To && touches(w, o) && !slices.Contains(family, w)
			})
			for _, w := range last(rivals, maxRivals) {
				found = true
				s.add(c, why)
				s.addRival(w, o, why)
			}
		}
	}
	return found
}

func touches(c *protocol.Call, o protocol.Object) bool {
	return slices.ContainsFunc(c.Objects, o.Overlaps)
}

// addRival adds a conflicting write with the request that caused it, what it was based on, and its commit.
func (s *search) addRival(w *protocol.Call, o protocol.Object, why Reason) {
	parent := s.parent(w)
	if parent != nil {
		s.add(parent, why)
	}
	s.add(w, why).Object = shared(w, o)
	session := filter(s.calls, func(c *protocol.Call) bool { return c.Stream == w.Stream })
	at := slices.Index(session, w)
	for _, c := range slices.Backward(last(session[:at], maxNested)) {
		if c.Effect == protocol.Control || parent != nil && !isDuring(c, parent) {
			break
		}
		if touches(c, o) {
			s.add(c, why).Object = shared(c, o)
			break
		}
	}
	if all := s.transaction(w); len(all) > 1 {
		s.add(all[len(all)-1], max(why, Nested))
	}
}

// shared returns the object if a call is known to touch it, and else its table.
func shared(c *protocol.Call, o protocol.Object) protocol.Object {
	if slices.Contains(c.Objects, o) {
		return o
	}
	return protocol.Object{Name: o.Name}
}
