package programs_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

const partitionedBug = "holder-notified: it is partitioned"

func (s *script) refuse(client int) {
	s.send(client, history.Op{Name: history.Handshake}, history.Fail)
}

func TestAHolderThatLetsGoAtLost(t *testing.T) {
	const lost = 6700 * time.Millisecond
	listener, idles := &history.Detail{OtherThread: true}, func(*script) {}
	for _, meanwhile := range []func(*script){idles, works} {
		partitionedHolder(meanwhile).at(lost).release(listener).heal().stop().finds(t, partitionedBug)

		refused := partitionedHolder(meanwhile).heal()
		refused.refuse(1)
		refused.release(listener).stop().finds(t, partitionedBug)
	}

	// The thread that works may have been waiting in a call.
	partitionedHolder(works).at(lost).release(nil).heal().stop().excuses(t, "perhaps-in-a-call")
}

func TestACallExcusesAHolderOnlyWhileItCanLast(t *testing.T) {
	afterReconnect := func(releases time.Duration) *script {
		s := partitionedHolder(works).heal()
		s.connect(1, 3)
		s.log.Ops[len(s.log.Ops)-1].Detail.HeardAt = clock.Instant(time.Hour)
		works(s)
		return s.at(releases).release(nil).stop()
	}
	afterReconnect(healed+time.Second).excuses(t, "in-a-call")
	afterReconnect(healed+10*time.Second).finds(t, partitionedBug)
	partitionedHolder(works).heal().at(5*time.Minute).stop().finds(t, partitionedBug)

	require.True(t, partitionedHolder(works).heal().undecided())
	older := partitionedHolder(works).heal()
	older.log.BroadWaits = true
	require.False(t, older.undecided())
}

func TestAPauseCountsWithItsLength(t *testing.T) {
	paused := func(from time.Duration) *script {
		s := partitionedHolder(func(s *script) { s.fault("pause", 1, from, 4*time.Second) })
		return s.at(7 * time.Second).release(nil).heal().stop()
	}
	paused(time.Second).excuses(t, "stopped-clock")
	paused(3900*time.Millisecond).finds(t, partitionedBug)
}

func TestAnIsolationExcusesOnlyADeclarationThatItDelayed(t *testing.T) {
	isolated := func(releases time.Duration, how *history.Detail) *script {
		fault, hosts := &history.Fault{Kind: "isolate"}, &history.Hosts{Clients: []int{1}}
		s := partitionedHolder(func(s *script) { s.fact(history.Fact{Kind: history.FaultOn, Fault: fault, Hosts: hosts}) })
		if releases < healed {
			s.at(releases).release(how)
		}
		s.at(healed).fact(history.Fact{Kind: history.FaultOff, Fault: fault, Hosts: hosts})
		s.heal()
		if releases >= healed {
			s.at(releases).release(how)
		}
		return s.stop()
	}
	isolated(healed, nil).excuses(t, "stopped-clock")
	isolated(9*time.Second, nil).excuses(t, "stopped-clock")
	isolated(9*time.Second, &history.Detail{Undelayed: true}).finds(t, partitionedBug)
	isolated(healed+time.Second, nil).finds(t, partitionedBug)
}

func TestOnlyCuratorLeadsUntilARefusal(t *testing.T) {
	class := func(connects func(*script)) outcome.Class {
		s := beginWithSession()
		s.log.Facts[1].Guest.Library = ""
		connects(s)
		s.change(lockNode(1), 1, "")
		s.tell(1, history.DeclaredLeader, "/lock", nil)
		s.at(5*time.Second).loseSession(1, lockNode(1))
		s.tell(2, history.DeclaredLeader, "/lock", nil)
		s.at(6 * time.Second).refuse(1)
		s.tell(1, history.DeclaredNotLeader, "/lock", nil)
		return s.stop().onlyFinding(t).Class
	}
	require.Equal(t, outcome.Bug, class(func(*script) {}))
	require.Equal(t, outcome.Limitation, class(func(s *script) {
		s.send(1, history.Op{Name: "getData", Path: "/zookeeper/config", Watches: true}, history.OK)
	}))
}

func TestASessionThatWasGivenUpExcusesNoLaterHold(t *testing.T) {
	// Client 1 loses its session while it waits, and later holds the lock beside client 2.
	overlap := func(beforeGrant func(*script)) string {
		s := beginWithSession()
		s.turn(2, 0)
		s.lockOp(1, history.Acquire, history.OK, func() {
			s.change(lockNode(1), 1, "")
			s.at(5*time.Second).loseSession(1, lockNode(1))
			beforeGrant(s)
		})
		s.lockOp(2, history.Acquire, history.OK, func() { s.change(lockNode(9), 2, "") })
		return strings.Join(s.release(nil).stop().verdicts(), "\n")
	}
	const bug, limitation = "ME-belief: overlap after session loss; which the holder knew of [bug]", "ME-belief: overlap after session loss [limitation]"
	require.Equal(t, limitation, overlap(func(*script) {}))
	require.Equal(t, bug, overlap(func(s *script) { s.refuse(1) }))
	require.Equal(t, bug, overlap(func(s *script) {
		s.connect(1, 3)
		s.change(lockNode(2), 3, "")
	}))
	require.Equal(t, limitation, overlap(func(s *script) { // its declaration was on its way
		s.fault("pause", 1, 5*time.Second, 6*time.Second)
		s.refuse(1)
	}))
}

func TestAnotherSessionOfTheHolderIsNoEvidence(t *testing.T) {
	sideSession := func(s *script, client int) {
		s.connect(client, 5)
		s.fact(history.Fact{Kind: history.SessionClosing, Server: 1, Session: 5})
		s.fact(history.Fact{Kind: history.SessionClosed, Server: 1, Session: 5})
	}
	twoLeadersAfter(func(s *script) { sideSession(s, 1) }).finds(t, "one-holder: overlap with a live session")

	s := begin()
	s.change("/f/party", 2, "")
	sideSession(s.flow(strings.TrimSuffix(fullRound, ", ")), 2)
	s.flow("1 leaving, 1 left").heal().awaitFlows().finds(t, "barrier-holds: left early")
}

func TestALostEventOfAnotherPathExcusesNoStall(t *testing.T) {
	loses := func(path wire.Path) *script {
		s := blockedLock()
		s.change(path, 0, "old")
		s.send(1, history.Op{Name: "getData", Path: path, Watches: true, Zxid: s.zxid}, history.OK)
		s.change(path, 0, "new")
		s.send(1, history.Op{Name: "setWatches", Detail: &history.Detail{Since: s.zxid, Names: []string{string(path)}}}, history.OK)
		s.send(1, history.Op{Name: "getChildren", Path: "/lock"}, history.OK)
		return s.awaitLock(healed)
	}
	loses("/lock/x").excuses(t, "event-lost")
	loses("/settings").finds(t, "lock-granted: no waiter gets the lock; behind a node whose owner does not hold it")
}

func TestAnotherLockHidesNoLockThatWasNeverGranted(t *testing.T) {
	beside := func(read wire.Path) *script {
		s := beginWithSession()
		s.send(1, history.Op{Name: "create", Path: lockNode(1)}, history.Unknown)
		s.change(lockNode(1), 1, "")
		other := bystander{client: 7, zooKeeper: true}
		other.lockStep(history.Acquire, "create")(s)
		other.request(s, "getChildren", read)
		return s.awaitLock(healed)
	}
	beside("/elsewhere").finds(t, "lock-granted: no waiter gets the lock")
	beside("/lock").finds(t) // that may be the same lock under another name
}

func TestADeadlockHidesNoBugOfOtherProcesses(t *testing.T) {
	beside := func(path wire.Path) *script {
		s := twoLeadersAfter(func(s *script) {
			s.connect(3, 3)
			s.send(3, history.Op{Name: "auth"}, history.OK)
			s.send(3, history.Op{Name: "getData", Path: path}, history.OK)
		})
		s.blocked(3, history.Group{State: "chan send", Stack: stack(in(zk, "(*Conn).flushRequests"))})
		return s
	}
	beside("/settings").finds(t, "one-holder: overlap with a live session")
	beside("/lock").excuses(t, "reauth-deadlock")
	for _, c := range beside("/lock").checks(t) {
		if c.Name == "barriers" || c.Name == "items" {
			require.Zero(t, c.Examined, "the programs have no %s", c.Name)
		}
	}
}
