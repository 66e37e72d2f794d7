package native

import (
	"cmp"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// credential is an identity that the service has accepted.
type credential struct {
	scheme string
	auth   []byte
}

// authenticateAgain says again who the client is: identities are of a connection.
func (s *Session) authenticateAgain(now clock.Now) {
	for _, c := range s.known {
		s.send(now, &Pending{
			req:  wire.Request{Xid: wire.XidAuth, Op: wire.OpAuth, Scheme: c.scheme, Data: c.auth},
			done: func(wire.Reply, error) {}, own: true,
		})
	}
}

// authenticated handles the answer to an identity. It comes in order among its like, but may
// overtake those to requests. One that is refused is not said again, because each time the
// service closes the connection with its refusal: what it would have allowed is refused from
// now on.
func (s *Session) authenticated(now clock.Now, h wire.Reply) {
	if len(s.proving) == 0 {
		s.violated(now, "an identity is answered that was not given")
		return
	}
	p := s.proving[0]
	s.proving = s.proving[1:]
	s.prove(now, p.at)
	switch {
	case h.Err != wire.OK:
		s.unknow(p)
	case !p.own:
		s.known = append(s.known, credential{p.req.Scheme, p.req.Data})
	}
	p.done(h, nil)
}

// unknow forgets an identity.
func (s *Session) unknow(p *Pending) {
	for i, c := range s.known {
		if p.own && c.scheme == p.req.Scheme && string(c.auth) == string(p.req.Data) {
			s.known = append(s.known[:i:i], s.known[i+1:]...)
			return
		}
	}
}

// usualWatchBytes keeps a packet of watches below 128 KiB, an eighth of what servers usually take.
const usualWatchBytes = 128<<10 - 1<<10

// watchAgain sets all watches at a server that does not know them. What has changed since the
// last answer is told by the server; so its zxid must not be ahead of what was seen.
func (s *Session) watchAgain(now clock.Now) {
	size, r := 0, s.noWatches()
	send := func() {
		if size > 0 {
			s.request(now, &r)
			s.sometimes(true, watchesSet)
		}
		size, r = 0, s.noWatches()
	}
	for _, w := range s.watches.all() {
		if size+4+len(w.path) > cmp.Or(s.cfg.WatchBytes, usualWatchBytes) {
			send()
		}
		size += 4 + len(w.path)
		list := w.kind.list(&r)
		*list = append(*list, string(w.path))
	}
	send()
}

// noWatches is a packet to be filled. Its lists are empty, and not null: ZooKeeper sets the
// watches of the lists before a null one, and no other.
func (s *Session) noWatches() wire.Request {
	r := wire.Request{Xid: wire.XidSetWatches, Op: s.watches.setting(), RelativeZxid: s.lastZxid}
	for k := range kinds {
		*k.list(&r) = []string{}
	}
	return r
}
