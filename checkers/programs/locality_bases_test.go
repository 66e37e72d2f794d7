package programs_test

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// baseHistory writes a contradiction with or without the evidence for a row of the table of excuses.
type baseHistory struct {
	row        string
	write      func(evidence bool) *script
	limitation string // the finding, if the row counts nothing
}

var baseHistories = []baseHistory{
	{row: "stopping", write: func(evidence bool) *script {
		s := twoLeadersAfter(func(*script) {})
		if evidence {
			s.log.Facts[len(s.log.Facts)-1].Guest.Since = clock.Instant(time.Second)
		}
		return s
	}},
	{row: "forced-expiry", write: func(evidence bool) *script {
		return twoLeadersAfter(when(evidence, func(s *script) {
			s.fault("expire", 1, time.Second, time.Second)
			s.loseSession(1, lockNode(1))
		}))
	}},
	{row: "node-deleted", write: func(evidence bool) *script {
		return twoLeadersAfter(func(s *script) {
			deleter := either(evidence, 3, 2)
			s.connect(3, 3)
			s.send(deleter, history.Op{Name: "delete", Path: lockNode(1)}, history.Pending)
			s.change(lockNode(1), 1)
			s.authoredBy(deleter)
		})
	}},
	{row: "same-token", write: func(evidence bool) *script { return takeoverAfterCut(evidence, 7, 7) }},
	{row: "fenced", write: func(evidence bool) *script { return takeoverAfterCut(evidence, 1, 2) }},
	{row: "unseen-lease", write: func(evidence bool) *script { return takeoverAfterCut(evidence, 0, 0) }},
	{row: "paused", write: pausedLeader},
	{row: "stopped-clock", write: pausedLeader},
	{row: "session-lost", write: func(evidence bool) *script {
		return twoLeadersAfter(when(evidence, func(s *script) { s.loseSession(1, lockNode(1)) }))
	}},
	{row: "lease-expired", write: func(evidence bool) *script {
		s := &script{}
		s.tell(1, history.LeaseGranted, "", &history.Guest{TTL: either(evidence, time.Second, time.Minute)})
		s.tell(1, history.DeclaredLeader, "/e", nil)
		s.at(time.Second).tell(2, history.DeclaredLeader, "/e", nil)
		return s.stop()
	}},
	{row: "in-a-call", write: func(evidence bool) *script {
		s := partitionedHolder(when(evidence, works)).heal()
		s.connect(1, 3)
		when(evidence, works)(s)
		return s.release(nil).stop()
	}},
	{row: "perhaps-in-a-call", write: func(evidence bool) *script {
		return partitionedHolder(when(evidence, works)).at(9 * time.Second).release(nil).heal().stop()
	}},
	{row: "unreachable", write: func(evidence bool) *script {
		s := &script{}
		s.log.HoldRules = true
		s.lockOp(1, history.Acquire, history.OK, func() {})
		s.fault("cut", 1, time.Second, 2*time.Second)
		s.lockOp(2, history.Acquire, history.OK, func() {})
		s.fault("cut", either(evidence, 1, 2), 3*time.Second, healed)
		s.heal().at(healed + patience - time.Second).release(nil)
		return s.giveUp().stop()
	}},
	{row: "silence-unnoticed", write: func(evidence bool) *script {
		return partitionedLeader(0, 9*time.Second, func(s *script) {
			s.at(either(evidence, 4*time.Second, time.Second)).send(1, history.Op{Name: "setData", Path: "/x"}, history.Pending)
		})
	}},
	{row: "leads-until-lost", limitation: "leader-notified: it is partitioned [limitation]", write: func(evidence bool) *script {
		return partitionedLeader(0, either(evidence, 7*time.Second, 9*time.Second), func(*script) {})
	}},
	{row: "late-callback", write: func(evidence bool) *script {
		s := beginWithSession()
		s.change(lockNode(1), 1, "")
		s.at(5*time.Second).loseSession(1, lockNode(1))
		s.connect(1, 3)
		s.send(1, history.Op{Name: "getChildren", Path: "/lock"}, history.OK)
		s.tell(1, history.DeclaredLeader, "/lock", nil)
		s.at(either(evidence, 5100*time.Millisecond, 7*time.Second)).tell(1, history.DeclaredNotLeader, "/lock", nil)
		return s.stop()
	}},
	{row: "party-lost", write: func(evidence bool) *script {
		return begin().flow(fullRound + either(evidence, "2 expires, ", "") + "1 leaving, 1 left").heal().awaitFlows()
	}},
	{row: "party-lost", write: func(evidence bool) *script {
		s := (&script{}).flow("1 arrived, 2 arrived, 1 passed, 2 passed")
		when(evidence, func(s *script) { s.fault("cut", 2, time.Second, 2*time.Second) })(s)
		return s.at(3 * time.Second).flow("1 leaving, 1 left").heal().awaitFlows()
	}},
	{row: "session-left-open", write: func(evidence bool) *script {
		s := blockedLock()
		when(evidence, func(s *script) { s.tell(1, history.Returned, "", nil) })(s)
		return s.awaitLock(healed)
	}},
	{row: "session-left-open", write: func(evidence bool) *script {
		s := begin().flow("1 watches, 2 watches, 1 puts x")
		s.change("/claims/x", 2, "")
		return s.flow(either(evidence, "2 returns", "2 watches")).heal().awaitFlows()
	}},
	{row: "consumer-killed", write: func(evidence bool) *script {
		return begin().flow("1 at-most-once, 1 puts x, 2 watches, 2 deletes x" + either(evidence, ", 2 dies", "")).heal().awaitFlows()
	}},
	{row: "no-consumer", write: func(evidence bool) *script {
		return begin().flow(either(evidence, "", "2 watches, ") + "1 puts x").heal().awaitFlows()
	}},
	{row: "not-yet", write: func(evidence bool) *script {
		return blockedLock().awaitLock(either(evidence, healed+90*time.Second, healed))
	}},
	{row: "event-lost", write: func(evidence bool) *script { return viewAfterReconnect(zk, evidence) }},
	{row: "event-lost", write: func(evidence bool) *script { return viewAfterReconnect("", evidence) }},
	{row: "slow-handshake", write: func(evidence bool) *script {
		s := begin()
		s.change("/a", 0, "new")
		s.tell(1, history.DeclaredData, "/a", &history.Guest{Missing: true})
		when(evidence, func(s *script) { s.send(1, history.Op{Name: history.Handshake}, history.Pending) })(s)
		s.heal().settle()
		return s
	}},
	{row: "double-create", write: func(evidence bool) *script {
		const prefix = "/lock/_c_0123456789abcdef0123456789abcdef-lock-"
		s := beginWithSession()
		s.turn(2, 0)
		s.change(prefix+"0000000001", 1, "")
		s.change(either[wire.Path](evidence, prefix+"0000000002", lockNode(2)), 1, "")
		return s.awaitLock(healed)
	}},
	{row: "blocked-flush", write: func(evidence bool) *script {
		return leftIn(either(evidence, "(*Conn).flushRequests", "(*Conn).sendLoop"), func(*script) {})
	}},
	{row: "reauth-deadlock", write: func(evidence bool) *script {
		return leftIn("(*Conn).flushRequests", when(evidence, func(s *script) { s.send(1, history.Op{Name: "auth"}, history.OK) }))
	}},
	{row: "reauth-deadlock", write: func(evidence bool) *script { // the deadlock is the bystander here
		s := twoLeadersAfter(func(s *script) {
			s.connect(3, 3)
			s.send(3, history.Op{Name: "getData", Path: "/settings"}, history.OK)
			when(evidence, func(s *script) { s.send(3, history.Op{Name: "auth"}, history.OK) })(s)
		})
		s.blocked(3, history.Group{State: "chan send", Stack: stack(in(zk, "(*Conn).flushRequests"))})
		return s
	}},
}

func either[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

func when(evidence bool, do func(*script)) func(*script) {
	return either(evidence, do, func(*script) {})
}

// beginWithSession is begin under the rules of holds. Client 1 has a session of 4 s, in which it hears nothing more.
func beginWithSession() *script {
	s := begin()
	s.log.HoldRules = true
	s.log.Ops[0].Detail = &history.Detail{TimeoutMillis: 4000}
	return s
}

func (s *script) loseSession(session wire.SessionID, node wire.Path) {
	s.fact(history.Fact{Kind: history.SessionClosing, Server: 1, Session: session})
	s.expire(session, node)
}

// twoLeadersAfter has client 2 lead at 1 s, just before client 1 steps down.
func twoLeadersAfter(between func(*script)) *script {
	s := begin()
	s.change(lockNode(1), 1, "")
	s.change(lockNode(2), 2, "")
	s.tell(1, history.DeclaredLeader, "/lock", nil)
	between(s.at(time.Second))
	s.tell(2, history.DeclaredLeader, "/lock", nil)
	s.tell(1, history.DeclaredNotLeader, "/lock", nil)
	return s.stop()
}

func takeoverAfterCut(ofLeader bool, first, second int64) *script {
	return takeover(history.Fault{Kind: "cut"}, &history.Hosts{Clients: []int{either(ofLeader, 1, 2)}}, 3*time.Second, first, second)
}

func pausedLeader(paused bool) *script {
	return partitionedLeader(0, 8*time.Second, when(paused, func(s *script) { s.fault("pause", 1, time.Second, 5*time.Second) }))
}

func works(s *script) { s.send(1, history.Op{Name: "setData", Path: "/work"}, history.OK) }

// partitionedHolder has client 1 hear nothing in its session of 4 s. Client 2 gets its lock at 5 s.
func partitionedHolder(meanwhile func(*script)) *script {
	s := beginWithSession()
	s.lockOp(1, history.Acquire, history.OK, func() { s.change(lockNode(1), 1, "") })
	meanwhile(s)
	s.at(5*time.Second).loseSession(1, lockNode(1))
	s.lockOp(2, history.Acquire, history.OK, func() { s.change(lockNode(2), 2, "") })
	return s
}

func (s *script) release(how *history.Detail) *script {
	h := s.log.Call(s.now, history.Op{Client: 1, Kind: history.Release, Name: "lock", Detail: how})
	s.log.Return(h, s.now, history.OK, nil)
	return s
}

// blockedLock has a node of client 1 left in the queue.
func blockedLock() *script {
	s := beginWithSession()
	s.turn(1, 1)
	s.change(lockNode(2), 1, "")
	return s
}

// awaitLock has client 2 wait from an instant on, until the run gives up.
func (s *script) awaitLock(from time.Duration) *script {
	s.heal().at(from).tell(2, history.AcquireBegan, "lock", nil)
	s.send(2, history.Op{Name: "create", Path: "/lock/n-"}, history.OK)
	s.send(2, history.Op{Name: "getChildren", Path: "/lock", Watches: true}, history.OK)
	s.at(healed+2*patience).tell(0, history.ProgressAwaited, "", &history.Guest{Patience: patience})
	return s
}

func viewAfterReconnect(library string, skipsChange bool) *script {
	s := begin()
	s.log.Facts[1].Guest.Library = library
	s.change("/a", 0, "old")
	s.send(1, history.Op{Name: "getData", Path: "/a", Watches: true, Zxid: 1}, history.OK)
	s.tell(1, history.DeclaredData, "/a", &history.Guest{Data: "old"})
	s.change("/a", 0, "new")
	s.send(1, history.Op{Name: "setWatches", Detail: &history.Detail{Since: either[wire.Zxid](skipsChange, 2, 1), Names: []string{"/a"}}}, history.OK)
	s.heal().settle()
	return s
}

// leftIn has client 1 return, and leave a goroutine in a function of its library.
func leftIn(function string, before func(*script)) *script {
	s := begin()
	before(s)
	s.heal().tell(1, history.Returned, "", nil)
	s.census(false)
	s.blocked(1, history.Group{State: "chan send", Stack: stack(in(zk, function))})
	return s
}
