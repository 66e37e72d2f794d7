package native

import (
	"slices"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// life says whether the program or the service has ended the session for good.
type life uint8

const (
	lives   life = iota
	closing      // the program asked for it
	closed
	dead // it expired, and the policy wants no other
)

// over says why a request cannot be made, if that is so.
func (s *Session) over() (why wire.Code, over bool) {
	if s.life == dead {
		return wire.SessionExpired, true
	}
	return byProgram, s.life != lives
}

// byProgram is why a request is lost that the program itself has given up.
const byProgram = wire.OK

// takeBack returns the requests that end with their connection, and puts back in front of
// those that wait, in order, the ones that are to be made again.
func (s *Session) takeBack() (lost []*Pending) {
	was := s.inflight
	var again []*Pending
	for _, p := range s.proving {
		if p.own || p.canceled { // its own are said anew at each server, from what is known
			continue
		}
		p.lost = true
		again = append(again, p)
	}
	for _, p := range was {
		if !s.retries(p) {
			lost = append(lost, p)
			continue
		}
		s.sometimes(p.req.Op.IsWrite(), resent)
		p.lost = true
		again = append(again, p)
	}
	s.sometimes(slices.ContainsFunc(lost, (*Pending).uncertain), unknownOutcome)
	s.inflight, s.proving = nil, nil
	if len(again) > 0 {
		s.putFirst(again...)
	}
	return lost
}

// putFirst lets requests go out again before those that wait. All get new xids, those that wait as well: xids rise in the
// order of sending, as in every client, and who judges a history reads that order from them.
func (s *Session) putFirst(again ...*Pending) {
	s.waiting = append(again, s.waiting...)
	for _, p := range s.waiting {
		s.number(p)
	}
}

// retries reports whether a request whose connection broke is made again without being asked.
// The end of a session can be asked for as often as one likes. Of what was canceled somebody
// was told that it may have taken effect; were it made again, it could do so much later.
func (s *Session) retries(p *Pending) bool {
	if p.canceled {
		return false
	}
	if p.req.Op == wire.OpCloseSession {
		return true
	}
	if !p.req.Op.IsWrite() {
		return s.cfg.Policy.Retry != client.RetryNothing
	}
	return s.cfg.Policy.Retry == client.RetryLoss || s.cfg.Policy.Retry == client.RetryLossAndExpiry
}

// expired handles that the service does not know the session. Watches end with it; what
// becomes of requests is up to the policy.
func (s *Session) expired(now clock.Now) {
	if s.id == 0 || !s.global { // it refuses a new one: another server may not
		s.leave(now)
		return
	}
	s.forget()
	s.net.Close(s.conn)
	switch {
	case s.life == closing:
		s.broken(now)
		s.end(closed, client.Closed, byProgram, true)
	case s.cfg.Policy.NewSession:
		s.sometimes(true, replaced)
		lost := s.takeExpired()
		s.broken(now)
		s.changed(client.Expired)
		s.view = client.Connecting
		for _, p := range lost {
			p.lose(wire.SessionExpired)
		}
	default:
		s.broken(now)
		s.end(dead, client.Expired, wire.SessionExpired, true)
	}
}

// forget drops what belongs to the session that is over.
func (s *Session) forget() {
	s.id, s.password, s.global, s.lost = 0, make([]byte, 16), false, false
	if s.cfg.Policy.Forgetful {
		s.lastZxid = 0
	}
}

// takeExpired returns the requests that end with their session, although another follows:
// those that a connection has taken along, unless the policy makes them again in any case.
func (s *Session) takeExpired() (lost []*Pending) {
	if s.cfg.Policy.Retry == client.RetryLossAndExpiry {
		return nil
	}
	s.waiting = slices.DeleteFunc(s.waiting, func(p *Pending) bool {
		if p.uncertain() {
			lost = append(lost, p)
		}
		return p.uncertain()
	})
	return lost
}

// end is the last thing that a session does. A close that was not answered is done if the
// service says that the session is gone; else nobody knows, or it was never asked for.
func (s *Session) end(as life, view client.State, why wire.Code, gone bool) {
	s.life = as
	lost := append(s.inflight, s.waiting...)
	s.inflight, s.waiting, s.proving = nil, nil, nil
	s.changed(view)
	for _, p := range lost {
		if gone && p.req.Op == wire.OpCloseSession {
			p.done(wire.Reply{}, nil)
			continue
		}
		p.lose(why)
	}
}

// Close asks the service to end the session, behind all requests before. Done is called when
// it has, or never will hear of it. Only one can ask: for another it is over already, and is
// not over sooner for that.
func (s *Session) Close(now clock.Now, done func(wire.Reply, error)) *Pending {
	p := &Pending{req: wire.Request{Op: wire.OpCloseSession}, done: done}
	if why, over := s.over(); over {
		p.lose(why)
		return p
	}
	p.done = func(r wire.Reply, err error) {
		if s.life == closing {
			s.Abandon(now)
		}
		done(r, err)
	}
	s.submit(now, p)
	s.life = closing
	return p
}

// Abandon ends the client without a word to the service, for which the session goes on until
// it times out.
func (s *Session) Abandon(now clock.Now) {
	if s.life == closed || s.life == dead {
		return
	}
	if s.state != disconnected {
		s.net.Close(s.conn)
		s.broken(now)
	}
	s.end(closed, client.Closed, byProgram, false)
}
