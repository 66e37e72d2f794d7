package programs_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// repeat does something at intervals, from the end of the faults to the end of the run.
func repeat(every time.Duration, do func(s *script)) *script {
	s := begin().heal()
	for at := healed + every; at < end; at += every {
		do(s.at(at))
	}
	return s
}

func TestRecovery(t *testing.T) {
	for shape, attempt := range map[string]func(s *script){
		"its dials fail":                       func(s *script) { s.dial(1, "timeout") },
		"its handshakes fail":                  func(s *script) { s.send(1, history.Op{Name: history.Handshake}, history.Unknown) },
		"it keeps offering an expired session": func(s *script) { s.send(1, history.Op{Name: history.Handshake}, history.Fail) },
	} {
		s := repeat(time.Second, attempt)
		s.census(false)
		s.finds(t, "client-recovers: "+shape)

		s = repeat(time.Second, attempt)
		s.connect(1, 3)
		s.census(false)
		s.finds(t)
	}
}

func TestAClientThatFailsToConnectGetsThePatience(t *testing.T) {
	s := repeat(time.Second, func(s *script) { s.dial(1, "timeout") })
	require.Equal(t, []int{1}, programs.Reconnecting(s.log.Sorted(), clock.Instant(end), time.Hour))
	require.Empty(t, programs.Reconnecting(s.log.Sorted(), clock.Instant(end), time.Second))
	s.connect(1, 3)
	require.Empty(t, programs.Reconnecting(s.log.Sorted(), clock.Instant(end), time.Hour))
}

func TestNoClientIsBlamedWhileTheServiceIsDown(t *testing.T) {
	s := begin()
	s.at(healed).fact(history.Fact{Kind: history.Healed})
	for at := healed; at < end; at += time.Second {
		s.at(at).dial(1, "refused")
	}
	s.census(false)
	s.finds(t)
}

func TestRest(t *testing.T) {
	session := wire.SessionID(10)
	for _, c := range []struct {
		every time.Duration
		do    func(s *script)
		want  []string
	}{
		{time.Second, func(s *script) { s.connect(1, 1) }, []string{"client-rests: it keeps reconnecting"}},
		{time.Second, func(s *script) { // a health check
			session++
			s.connect(1, session)
			s.send(1, history.Op{Name: "closeSession"}, history.OK)
		}, nil},
		{400 * time.Microsecond, func(s *script) { s.send(1, history.Op{Name: "getData", Path: "/x"}, history.Fail) }, []string{"client-rests: a storm of getData"}},
		{10 * time.Millisecond, func(s *script) { s.send(1, history.Op{Name: "getData", Path: "/x"}, history.Fail) }, nil},
		{400 * time.Microsecond, func(s *script) { s.send(1, history.Op{Name: "setData", Path: "/x"}, history.OK) }, nil},
	} {
		s := repeat(c.every, c.do)
		s.census(false)
		s.finds(t, c.want...)
	}
}

func TestCredentials(t *testing.T) {
	auth, read := history.Op{Name: "auth"}, history.Op{Name: "getData", Path: "/secret"}
	refused := history.Op{Name: "getData", Path: "/secret", Code: wire.NoAuth}
	reconnects := func(session wire.SessionID) *script {
		s := begin()
		s.send(1, auth, history.OK)
		s.send(1, read, history.OK)
		if s.at(5 * time.Second); session != 1 {
			s.send(1, history.Op{Name: history.Handshake}, history.Fail)
		}
		s.connect(1, session)
		return s
	}
	s := reconnects(1)
	s.send(1, refused, history.Fail)
	s.heal().finds(t, "credentials-kept: lost after a reconnect")

	s = reconnects(1) // the program sends them itself, a little late
	s.send(1, refused, history.Fail)
	s.send(1, auth, history.OK)
	s.heal().finds(t)

	s = reconnects(3)
	s.send(1, refused, history.Fail)
	s.heal().finds(t, "credentials-kept: lost after a session expiry")

	s = begin() // an error is an answer too
	s.send(1, auth, history.OK)
	s.send(1, history.Op{Name: "exists", Path: "/secret", Code: wire.NoNode}, history.Fail)
	s.at(5*time.Second).connect(1, 1)
	s.send(1, refused, history.Fail)
	s.heal().finds(t, "credentials-kept: lost after a reconnect")

	s = reconnects(3) // it may be another client of the process
	s.send(1, history.Op{Name: "getData", Path: "/public"}, history.OK)
	s.heal().finds(t)
}

func TestPiles(t *testing.T) {
	watchers := stack(in("example.org/conf", "watch"))
	for name, c := range map[string]struct {
		group history.Group
		nodes int
		leaks bool
	}{
		"grows":         {group: history.Group{State: "select", Count: 40, Periods: 5}, leaks: true},
		"blocked sends": {group: history.Group{State: "chan send", Count: 3, Periods: 2}, leaks: true},
		"a pool":        {group: history.Group{State: "chan receive", Count: 64, Periods: 1}},
		"a few":         {group: history.Group{State: "select", Count: 5, Periods: 5}},
		"one per node":  {group: history.Group{State: "select", Count: 40, Periods: 5}, nodes: 40},
	} {
		s := begin()
		for i := range c.nodes {
			s.change(wire.Path(fmt.Sprint("/n", i)), 0, "")
		}
		s.heal().census(false)
		c.group.Stack = watchers
		s.blocked(1, c.group)
		require.Equal(t, c.leaks, programs.LeakSuspected(&s.log), name)
		if c.leaks {
			s.finds(t, "goroutine-leak: piles up in conf.watch")
		}
		s.at(time.Minute).census(false) // they only waited for timers
		s.finds(t)
	}

	s := begin().heal()
	s.census(false)
	s.tell(1, history.LeftOpen, "", &history.Guest{Group: &history.Group{Count: 20, Periods: 5, Stack: watchers}})
	s.finds(t, "connection-leak: dialed in conf.watch")
}

func TestLeftAfterClose(t *testing.T) {
	left := func(g history.Group, open bool) *script {
		s := begin().heal()
		s.tell(1, history.Returned, "", nil)
		s.census(false)
		if s.blocked(1, g); open {
			s.connected(1)
		}
		return s
	}
	cache := stack(in("example.org/cache", "loop"))
	left(inRequest("chan receive", false), false).finds(t, "goroutine-leak: left in zk.(*Conn).request after close")
	left(history.Group{State: "chan send", Stack: cache}, false).finds(t, "goroutine-leak: left in cache.loop after close")
	left(inRequest("chan receive", false), true).finds(t)                                 // the library was never closed
	left(history.Group{State: "select", Stack: cache}, false).finds(t)                    // nor was this one
	left(history.Group{State: "chan send", Stack: stack(inTest("feed"))}, false).finds(t) // the test's own
}
