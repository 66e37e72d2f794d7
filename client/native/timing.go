package native

import (
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Due returns when the session wants to be woken.
func (s *Session) Due() clock.Instant {
	if s.life == closed || s.life == dead {
		return clock.Never
	}
	return min(s.connectionDue(), s.lostAt(), s.seekDue())
}

func (s *Session) connectionDue() clock.Instant {
	switch s.state {
	case disconnected:
		return s.retryAt
	case attached:
		if s.revalidate {
			return s.heard
		}
		return min(s.heard.Add(s.timeout*2/3), s.sent.Add(s.timeout/3))
	}
	return s.heard.Add(s.timeout / 3)
}

// lostAt returns when the session can no longer be counted on. The service counts from when
// it heard of its client, which was not before the client sent what was answered; the timeout
// is the one that it has granted (B17). Some libraries count from when they noticed.
func (s *Session) lostAt() clock.Instant {
	switch {
	case s.owner == nil || s.lost || s.id == 0:
		return clock.Never
	case !s.cfg.Policy.LostTimer:
		return s.proved.Add(s.timeout)
	case s.view == client.Disconnected:
		return s.since.Add(s.timeout)
	}
	return clock.Never
}

// Wake does what is due: connect, ping, or give up a silent connection.
func (s *Session) Wake(now clock.Now) {
	if s.life == closed || s.life == dead {
		return
	}
	if s.lostAt() <= now.Mono {
		s.lost = true
		s.sometimes(true, sessionLost)
		s.owner.Lost()
	}
	if s.seekDue() <= now.Mono {
		s.seekNow(now)
	}
	switch {
	case s.connectionDue() > now.Mono:
	case s.state == disconnected:
		s.dial(now)
	case s.revalidate:
		s.leave(now)
	case s.state == attached && now.Mono.Sub(s.heard) < s.timeout*2/3:
		s.ping(now)
	default:
		s.sometimes(true, silentServer)
		s.leave(now)
	}
}

func (s *Session) ping(now clock.Now) {
	s.pings = append(s.pings, now.Mono)
	s.request(now, &wire.Request{Xid: wire.XidPing, Op: wire.OpPing})
}
