package native

import (
	"fmt"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *Session) receive(now clock.Now, b []byte) {
	s.heard = now.Mono
	if s.tap != nil {
		s.tap.Got(now.Mono, b)
	}
	s.framer.Feed(b)
	for s.state == greeting || s.state == attached {
		frame, ok, err := s.framer.Next()
		if err != nil {
			s.violated(now, err.Error())
			return
		}
		if !ok {
			return
		}
		s.hear(now, frame)
	}
}

// hear handles one packet. An event is told before what is behind it, so that no answer shows
// a change of which a watch has not told (A12).
func (s *Session) hear(now clock.Now, frame []byte) {
	if s.state == greeting {
		s.attach(now, frame)
		return
	}
	d := wire.NewDecoder(frame)
	h := wire.DecodeReplyHeader(d)
	switch {
	case d.Err() != nil:
		s.violated(now, d.Err().Error())
	case h.Xid == wire.XidNotification:
		s.notified(now, frame)
	case h.Xid == wire.XidPing:
		if len(s.pings) > 0 {
			sent := s.pings[0]
			s.pings = s.pings[1:]
			s.prove(now, sent)
		}
	case h.Xid == wire.XidAuth:
		s.authenticated(now, h)
	case h.Xid == wire.XidSetWatches: // what has changed meanwhile is told in events of its own
		if h.Err != wire.OK { // of watches that are not set nobody would ever be told
			s.leave(now)
		}
	default:
		s.answered(now, h, frame)
	}
}

func (s *Session) notified(now clock.Now, frame []byte) {
	n, err := wire.DecodeNotification(frame)
	if err != nil {
		s.violated(now, err.Error())
		return
	}
	ev := client.EventOf(n)
	ev.State = s.view
	s.watches.fire(ev)
}

// answered gives an answer to the request that it is for: the first that has none.
func (s *Session) answered(now clock.Now, h wire.Reply, frame []byte) {
	if len(s.inflight) == 0 || s.inflight[0].req.Xid != h.Xid {
		s.violated(now, fmt.Sprintf("the reply with xid %d is out of order: the server broke the FIFO order of a connection", h.Xid))
		return
	}
	p := s.inflight[0]
	reply, err := wire.DecodeReply(frame, p.req.Op)
	if err != nil { // the request is still in flight, and of unknown outcome
		s.violated(now, fmt.Sprintf("the reply to %v is malformed: %v", p.req.Op, err))
		return
	}
	s.inflight = dropFirst(s.inflight)
	s.lastZxid = max(s.lastZxid, reply.Zxid)
	s.prove(now, p.at)
	if reply.Err == wire.SessionExpired && s.goesOn(now, p) {
		return
	}
	if p.arm != nil {
		s.watches.arm(p.arm, &p.req, reply.Err)
	}
	p.done(reply, nil)
}

// prove notes that a request was answered that was sent at an instant. A session can be given up for lost while its connection
// lasts, after a pause or a slow reply. No reply shows that it is alive after all: a follower answers until it learns of
// the expiry. Only a handshake asks the leader, so the session reconnects once replies are quick enough for one.
func (s *Session) prove(now clock.Now, sent clock.Instant) {
	s.proved = max(s.proved, sent)
	if s.lost && now.Mono.Sub(sent) < s.timeout/3 {
		s.revalidate = true
	}
}

// goesOn keeps a request that came after the end of its session for the next one, if the
// policy is to make it again there.
func (s *Session) goesOn(now clock.Now, p *Pending) bool {
	if p.canceled || s.life != lives || !s.cfg.Policy.NewSession || s.cfg.Policy.Retry != client.RetryLossAndExpiry {
		return false
	}
	s.takeBack() // now, or what was sent behind it would get in front; this policy loses only what is canceled
	s.putFirst(p)
	s.leave(now)
	return true
}
