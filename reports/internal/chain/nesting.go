package chain

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// descend adds the calls that were made in order to serve one, and returns them.
func (s *search) descend(parent *protocol.Call, depth int) (all []*protocol.Call) {
	if depth == 0 {
		return nil
	}
	for _, c := range s.children(parent) {
		if c.Request.Binary != nil { // it may as well be a heartbeat
			s.add(c, Nearby)
			continue
		}
		s.add(c, Nested)
		all = append(append(all, c), s.descend(c, depth-1)...)
	}
	return all
}

func (s *search) children(parent *protocol.Call) []*protocol.Call {
	const candidates = 8 * maxNested
	during := last(filter(s.calls, func(c *protocol.Call) bool { return isDuring(c, parent) }), candidates)
	return last(filter(during, func(c *protocol.Call) bool { return s.parent(c) == parent }), maxNested)
}

// isDuring reports whether a server made a call while it served another.
func isDuring(c, parent *protocol.Call) bool {
	if c.From != parent.To || c.Stream == parent.Stream || c.Request.Sent < parent.Request.Arrived {
		return false
	}
	return c.Request.Sent < served(parent) // what it sends with the reply begins its next request
}

// parent returns the request for which a call was made, or nil. Of several that the server had, it is the one that shares
// most words with the call's transaction, and else the one that was answered first, as by a server that takes them in turn.
func (s *search) parent(c *protocol.Call) *protocol.Call {
	open := filter(s.calls, func(p *protocol.Call) bool { return isDuring(c, p) })
	if len(open) == 0 {
		return nil
	}
	var own []string
	for _, sibling := range s.transaction(c) {
		own = append(own, Identifiers(sibling.Request.Text)...)
	}
	shared := func(p *protocol.Call) int {
		return len(slices.DeleteFunc(Identifiers(p.Request.Text), func(word string) bool { return !slices.Contains(own, word) }))
	}
	return slices.MinFunc(open, func(a, b *protocol.Call) int { return cmp.Or(shared(b)-shared(a), cmp.Compare(served(a), served(b))) })
}

// transaction returns the calls on a call's connection from the last commit to the next, or only itself if none follows soon.
func (s *search) transaction(c *protocol.Call) []*protocol.Call {
	session := filter(s.calls, func(o *protocol.Call) bool { return o.Stream == c.Stream })
	at := slices.Index(session, c)
	end := slices.IndexFunc(session[at:min(len(session), at+maxNested)], func(o *protocol.Call) bool { return o.Effect == protocol.Control })
	if end < 0 {
		return session[at : at+1]
	}
	first := at
	for first > max(0, at-maxNested) && session[first-1].Effect != protocol.Control {
		first--
	}
	return session[first : at+end+1]
}
