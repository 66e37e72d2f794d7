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

const patience = time.Minute

func lockNode(n int) wire.Path { return wire.Path(fmt.Sprintf("/lock/n-%010d", n)) }

func (s *script) lockOp(client int, kind history.Kind, status history.Status, during func()) {
	h := s.log.Call(s.now, history.Op{Client: client, Kind: kind, Name: "lock"})
	during()
	s.log.Return(h, s.now, status, nil)
}

// turn has a client acquire the lock with a new node, and release it.
func (s *script) turn(client, node int) {
	s.lockOp(client, history.Acquire, history.OK, func() { s.change(lockNode(node), s.session[client], "") })
	s.lockOp(client, history.Release, history.OK, func() { s.change(lockNode(node), s.session[client]) })
}

// expire ends a session, and deletes its node.
func (s *script) expire(session wire.SessionID, node wire.Path) {
	s.fact(history.Fact{Kind: history.SessionExpired, Server: 1, Session: session})
	s.change(node, session)
	s.fact(history.Fact{Kind: history.SessionClosed, Server: 1, Session: session, Zxid: s.zxid})
}

func (s *script) undecided() bool { return programs.Undecided(s.log.Sorted(), s.now, patience) }

// giveUp ends the wait for progress.
func (s *script) giveUp() *script {
	s.at(healed+patience+time.Second).tell(0, history.ProgressAwaited, "", &history.Guest{Patience: patience})
	return s
}

func TestLockGranted(t *testing.T) {
	const blocked = "lock-granted: no waiter gets the lock; behind a node whose owner does not hold it"
	leftover := func(then func(s *script)) *script {
		s := begin()
		s.turn(1, 1)
		s.change(lockNode(2), 1, "")
		then(s.heal())
		return s
	}
	waits := func(s *script) { s.tell(2, history.AcquireBegan, "lock", nil) }
	every := func(do func(s *script, i int)) func(*script) {
		return func(s *script) {
			for i := range 13 {
				do(s.at(healed+time.Duration(i)*5*time.Second), i)
			}
		}
	}
	fails := every(func(s *script, _ int) { s.lockOp(2, history.Acquire, history.Fail, func() {}) })
	queues := every(func(s *script, i int) { s.change(lockNode(3+i), 2, "") })

	require.True(t, leftover(waits).undecided())
	require.False(t, leftover(waits).at(healed+patience).undecided())
	for _, waiter := range []func(*script){waits, fails, queues} {
		leftover(waiter).giveUp().finds(t, blocked)
	}
	for name, then := range map[string]func(s *script){
		"nobody waits":        func(*script) {},
		"the waiter returned": func(s *script) { waits(s); s.tell(2, history.Returned, "", nil) },
		"it was killed":       func(s *script) { waits(s); s.tell(2, history.ClientStopped, "", nil) },
		"it gave up": func(s *script) {
			waits(s)
			s.lockOp(2, history.Acquire, history.Fail, func() {})
			s.at(healed + 11*time.Second)
		},
		"the lock is held": func(s *script) {
			waits(s)
			s.lockOp(1, history.Acquire, history.OK, func() {})
			s.at(healed + 6*time.Second)
		},
		"the holder returned": func(s *script) {
			waits(s)
			s.tell(3, history.AcquireBegan, "/lock", nil)
			s.lockOp(3, history.Acquire, history.OK, func() {})
			s.tell(3, history.Returned, "", nil)
			s.at(healed + 6*time.Second)
		},
		"the owner returned": func(s *script) { waits(s); s.tell(1, history.Returned, "", nil) },
	} {
		s := leftover(then)
		require.False(t, s.undecided(), name)
		s.giveUp().finds(t)
	}
}

func TestAWaiterThatIsOvertakenMustTryAgain(t *testing.T) {
	overtaken := func(retries bool) *script {
		s := begin()
		s.tell(2, history.AcquireBegan, "lock", nil)
		s.heal()
		for i := range 60 {
			s.at(healed+time.Duration(i+1)*time.Second).turn(1, i)
			if retries {
				s.send(2, history.Op{Name: "getChildren", Path: "/lock"}, history.OK)
			}
		}
		return s.giveUp()
	}
	overtaken(false).finds(t, "lock-granted: a waiter is never woken")
	overtaken(true).finds(t)
}

func TestLeaderElected(t *testing.T) {
	steppedDown := func(then func(s *script)) *script {
		s := begin()
		s.change("/e/1", 1, "")
		s.tell(1, history.DeclaredLeader, "/e", nil)
		s.tell(1, history.DeclaredNotLeader, "/e", nil)
		then(s)
		return s.heal().giveUp()
	}
	expires := func(s *script) { s.expire(1, "/e/1") }
	steppedDown(func(*script) {}).finds(t, "leader-elected: no leader; the first candidate does not lead")
	steppedDown(expires).finds(t, "leader-elected: no leader; no candidate joins again after a session expiry")

	restoresTo := func(z wire.Zxid) func(*script) {
		return func(s *script) {
			s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "restore"}})
			s.fact(history.Fact{Kind: history.Established, Server: 1, Zxid: z})
		}
	}
	steppedDown(restoresTo(0)).finds(t, "leader-elected: no leader; no candidate joins again after a data loss")
	steppedDown(restoresTo(1)).finds(t, "leader-elected: no leader; the first candidate does not lead")
	steppedDown(func(s *script) { restoresTo(1)(s); s.change("/e/1", 1) }).finds(t)

	steppedDown(func(s *script) { s.change("/e/1", 1) }).finds(t)
	steppedDown(func(s *script) { s.send(1, history.Op{Name: "delete", Path: "/e/1"}, history.Unknown); expires(s) }).finds(t)
	steppedDown(func(s *script) { expires(s); s.tell(1, history.Retracted, "/e", nil) }).finds(t)
	steppedDown(func(s *script) { s.change("/e/1", 1); s.change("/e/members/2", 2, "") }).finds(t)
	steppedDown(func(s *script) { expires(s); s.change("/e/2", 2, ""); s.tell(2, history.DeclaredLeader, "/e", nil) }).finds(t)
}

func TestGrantIsLive(t *testing.T) {
	inOrder := func(steps ...func(*script)) *script {
		s := begin()
		s.change("/e/1", 1, "")
		s.tell(1, history.DeclaredLeader, "/e", nil)
		s.change("/e/2", 2, "")
		for _, step := range steps {
			step(s)
		}
		s.tell(2, history.DeclaredLeader, "/e", nil)
		return s
	}
	resigns := func(s *script) { s.tell(1, history.DeclaredNotLeader, "/e", nil); s.change("/e/1", 1) }
	expires := func(s *script) { s.expire(2, "/e/2") }
	reads := func(s *script) { s.send(2, history.Op{Name: "getChildren", Path: "/e"}, history.OK) }
	replaces := func(s *script) { s.at(end+time.Second).connect(2, 3) }

	inOrder(expires, resigns).finds(t, "grant-is-live: its node was gone before its turn")
	inOrder(reads, resigns, replaces, reads).finds(t, "grant-is-live: its node is of a replaced session")

	inOrder(resigns, expires).finds(t)                         // it may have been paused before it declared
	inOrder(resigns, reads, expires, replaces, reads).finds(t) // likewise
	inOrder(expires, resigns, replaces, func(s *script) { s.change("/e/3", 3, "") }, reads).finds(t)

	recreated := func(s *script) { s.change("/e/2", 1, "") }
	retries := func(s *script) { s.tell(2, history.DeclaredNotLeader, "/e", nil) }
	inOrder(resigns, expires, replaces, retries, reads).finds(t, "grant-is-live: its node is of a replaced session")
	inOrder(resigns, expires, replaces, recreated, retries, reads).finds(t)
}

func TestAGrantOnALeaseThatAServiceReports(t *testing.T) {
	campaign := func(late bool) *script {
		s := &script{}
		key := func(client int, path wire.Path, missing bool) {
			s.fact(history.Fact{Kind: history.NodeChanged, Client: client, Session: wire.SessionID(client), Path: path, Guest: &history.Guest{Missing: missing}})
		}
		key(1, "/e/a", false)
		s.tell(1, history.DeclaredLeader, "/e", nil)
		key(2, "/e/b", false)
		key(2, "/e/b", true)
		key(1, "/e/a", true)
		if s.tell(2, history.DeclaredLeader, "/e", nil); late {
			key(2, "/e/c", false)
		}
		return s
	}
	campaign(false).finds(t, "grant-is-live: its node was gone before its turn")
	campaign(true).finds(t)
}

func TestAGrantByAReadAfterTheLeaseHasEnded(t *testing.T) {
	// The first key is deleted in revision 4, and the second expires in revision 6.
	campaign := func(reads ...int64) *script {
		s := &script{}
		key := func(client int, path wire.Path, end *history.ServiceEvent) {
			s.fact(history.Fact{Kind: history.NodeChanged, Client: client, Session: wire.SessionID(client), Path: path, Guest: &history.Guest{Missing: end != nil}, Service: end})
		}
		key(1, "/e/a", nil)
		s.tell(1, history.DeclaredLeader, "/e", nil)
		key(2, "/e/b", nil)
		s.tell(1, history.DeclaredNotLeader, "/e", nil)
		key(1, "/e/a", &history.ServiceEvent{Kind: history.RequestServed, Revision: 4})
		key(2, "/e/b", &history.ServiceEvent{Kind: history.LeaseExpired, Revision: 6})
		for _, revision := range reads {
			s.fact(history.Fact{Kind: history.ServiceActed, Client: 2, Path: "/e", Service: &history.ServiceEvent{Kind: history.RequestServed, Name: "Range", Revision: revision}})
		}
		s.tell(2, history.DeclaredLeader, "/e", nil)
		return s
	}
	campaign(3, 6).finds(t, "grant-is-live: its node was gone when it saw its turn")
	campaign(3, 4).finds(t)    // the reply was on its way when the lease expired
	campaign(3, 5, 6).finds(t) // the later read may serve something else
	campaign(3).finds(t)       // a watch event may have granted it
}

func TestAClientIsWatchedBeforeItIsToldToStop(t *testing.T) {
	const stop = healed + 20*time.Second
	repeats := func(gap time.Duration, do func(s *script, session wire.SessionID)) *script {
		s := begin().heal()
		for at, n := healed, wire.SessionID(10); at <= stop; at, n = at+gap, n+1 {
			do(s.at(at), n)
		}
		s.tell(1, history.Returned, "", nil)
		s.at(stop+10*time.Second).tell(0, history.Census, "", &history.Guest{Since: clock.Instant(stop)})
		return s
	}
	connects := func(s *script, session wire.SessionID) {
		s.connect(1, session)
		s.log.Ops[len(s.log.Ops)-1].Detail.HeardAt = s.now
	}
	task := func(request string) func(*script, wire.SessionID) {
		return func(s *script, session wire.SessionID) {
			connects(s, session)
			s.send(1, history.Op{Name: request, Path: "/a"}, history.OK)
			s.send(1, history.Op{Name: "closeSession"}, history.OK)
		}
	}
	asks := func(status history.Status) func(*script, wire.SessionID) {
		return func(s *script, _ wire.SessionID) { s.send(1, history.Op{Name: "getData", Path: "/a"}, status) }
	}
	repeats(10*time.Millisecond, task("getData")).finds(t, "client-rests: it dials without a pause")
	repeats(time.Second, connects).finds(t, "client-rests: it keeps reconnecting")
	repeats(500*time.Microsecond, asks(history.Fail)).finds(t, "client-rests: a storm of getData")

	repeats(10*time.Millisecond, task("setData")).finds(t)
	repeats(100*time.Millisecond, task("getData")).finds(t)
	repeats(500*time.Microsecond, asks(history.OK)).finds(t)
	repeats(10*time.Millisecond, asks(history.Fail)).finds(t)
}

func TestARegistrationThatIsPersistentIsNamed(t *testing.T) {
	s := begin()
	s.tell(1, history.DeclaredRegistered, "/svc", nil)
	for _, path := range []wire.Path{"/svc", "/svc/me"} {
		s.send(1, history.Op{Name: "create", Path: path}, history.OK)
		s.change(path, 0, "")
	}
	s.heal().settle()
	require.Contains(t, s.checks(t)[1].Findings[0].Message, "/svc/me exists but is persistent")
}

func TestTheCauseOfAStallIsTheWatchOfADeletedNode(t *testing.T) {
	for _, code := range []wire.Code{wire.NoNode, wire.OK} {
		s := begin()
		s.turn(1, 1)
		s.tell(2, history.AcquireBegan, "lock", nil)
		s.change(lockNode(2), 2, "")
		s.send(2, history.Op{Name: "exists", Path: lockNode(1), Watches: true, Code: code}, history.Fail)
		watch := s.log.Ops[len(s.log.Ops)-1].Call
		var causes []uint64
		for _, c := range s.heal().giveUp().checks(t) {
			for _, f := range c.Findings {
				causes = append(causes, f.Cause)
			}
		}
		require.Equal(t, []uint64{map[wire.Code]uint64{wire.NoNode: watch}[code]}, causes)
	}
}
