package programs_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// excuses requires no finding, and exactly these excuses.
func (s *script) excuses(t *testing.T, want ...string) {
	t.Helper()
	s.finds(t)
	var got []string
	for _, c := range s.checks(t) {
		for _, e := range c.Excused {
			require.NotEmpty(t, e.Evidence, e.Name)
			got = append(got, e.Name)
		}
	}
	require.Equal(t, want, got)
}

func (s *script) onlyFinding(t *testing.T) outcome.Finding {
	t.Helper()
	all := (&outcome.Outcome{Checks: s.checks(t)}).Findings()
	require.Len(t, all, 1)
	return all[0]
}

// takeover has two leaders on a service whose leases are not seen, after a fault from 1 s to 2 s.
func takeover(f history.Fault, hosts *history.Hosts, at time.Duration, first, second int64) *script {
	s := &script{}
	s.fact(history.Fact{Kind: history.Started, Server: 1, Client: history.ServerAsClient(1)})
	s.tell(1, history.DeclaredLeader, "/e", &history.Guest{Token: first})
	s.at(time.Second).fact(history.Fact{Kind: history.FaultOn, Fault: &f, Hosts: hosts})
	s.at(2 * time.Second).fact(history.Fact{Kind: history.FaultOff, Fault: &f})
	s.at(at).tell(2, history.DeclaredLeader, "/e", &history.Guest{Token: second})
	return s.stop()
}

func TestOnlyAFaultThatTouchesALeaderExcusesIt(t *testing.T) {
	const bug, soon = "one-holder: overlap without a lease", 3 * time.Second
	cut, kill := history.Fault{Kind: "cut"}, history.Fault{Kind: "kill"}
	client := func(n int) *history.Hosts { return &history.Hosts{Clients: []int{n}} }
	link := func(n int) history.Fault {
		return history.Fault{Kind: "cut", From: history.Target{Kind: "server", Index: 1}, To: history.Target{Kind: "client", Index: n}}
	}
	takeover(cut, client(1), soon, 0, 0).excuses(t, "unseen-lease")
	takeover(link(1), nil, soon, 0, 0).excuses(t, "unseen-lease")
	takeover(kill, &history.Hosts{Servers: []int{1}}, soon, 0, 0).excuses(t, "unseen-lease")
	takeover(history.Fault{Kind: "clockrate"}, client(3), soon, 0, 0).excuses(t, "unseen-lease")
	takeover(cut, client(1), soon, 1, 2).excuses(t, "fenced")
	takeover(cut, client(1), soon, 7, 7).excuses(t, "same-token")

	takeover(kill, client(3), soon, 0, 0).finds(t, bug)
	takeover(kill, client(3), soon, 1, 2).finds(t, bug)
	takeover(link(3), nil, soon, 0, 0).finds(t, bug)
	takeover(cut, client(2), soon, 0, 0).finds(t, bug)
	takeover(cut, client(1), time.Minute, 0, 0).finds(t, bug)
}

// partitionedLeader is a real process that hears nothing in its session of 4 s. Another leads from 5 s on.
func partitionedLeader(token int64, stepsDown time.Duration, meanwhile func(*script)) *script {
	s := begin()
	s.log.Facts[1].Guest.Library = ""
	s.log.Ops[0].Detail = &history.Detail{TimeoutMillis: 4000}
	s.change(lockNode(1), 1, "")
	s.change(lockNode(2), 2, "")
	s.tell(1, history.DeclaredLeader, "/lock", &history.Guest{Token: token})
	meanwhile(s)
	s.at(5 * time.Second).fact(history.Fact{Kind: history.SessionClosing, Server: 1, Session: 1})
	s.expire(1, lockNode(1))
	s.tell(2, history.DeclaredLeader, "/lock", nil)
	s.at(stepsDown).tell(1, history.DeclaredNotLeader, "/lock", nil)
	return s.stop()
}

func TestExcusesOfAPartitionedLeader(t *testing.T) {
	const late = 9 * time.Second
	idles := func(*script) {}
	sendsAt := func(at time.Duration) func(*script) {
		return func(s *script) { s.at(at).send(1, history.Op{Name: "setData", Path: "/x"}, history.Pending) }
	}
	pauses := func(client int) func(*script) {
		return func(s *script) { s.fault("pause", client, time.Second, 5*time.Second) }
	}
	partitionedLeader(7, late, idles).excuses(t, "fenced", "fenced")
	partitionedLeader(0, late, pauses(1)).excuses(t, "stopped-clock", "paused")
	partitionedLeader(0, late, sendsAt(4*time.Second)).excuses(t, "silence-unnoticed", "session-lost")
	require.Equal(t, outcome.Limitation, partitionedLeader(0, 7*time.Second, idles).onlyFinding(t).Class)
	for _, meanwhile := range []func(*script){idles, pauses(3), sendsAt(time.Second)} {
		f := partitionedLeader(0, late, meanwhile).onlyFinding(t)
		require.Equal(t, outcome.Bug, f.Class)
		require.Contains(t, f.Message, "SUSPENDED, declare not-leading")
	}
}

func TestTheTrafficShowsWhoDroppedAChange(t *testing.T) {
	stale := func(since wire.Zxid, notified bool) *script {
		s := begin()
		s.change("/a", 0, "old")
		s.send(1, history.Op{Name: "getData", Path: "/a", Watches: true, Zxid: 1}, history.OK)
		s.tell(1, history.DeclaredData, "/a", &history.Guest{Data: "old"})
		s.change("/a", 0, "new")
		s.send(1, history.Op{Name: "setWatches", Detail: &history.Detail{Since: since, Names: []string{"/a"}}}, history.OK)
		if notified {
			s.tell(1, history.WatchFired, "/a", &history.Guest{Event: wire.NodeDataChanged})
		}
		s.heal().settle()
		return s
	}
	stale(2, false).excuses(t, "event-lost")
	require.Equal(t, 1, stale(2, false).knownDefects(t))
	stale(1, false).finds(t, "view-converges: stale data")
	require.Contains(t, stale(2, true).onlyFinding(t).Message, "the event of its last watch reached it")

	otherLibrary := stale(2, false)
	otherLibrary.log.Facts[1].Guest.Library = ""
	otherLibrary.excuses(t, "event-lost")
}

func TestExcusesOfBarriersAndQueues(t *testing.T) {
	after := func(steps string) *script { return begin().flow(steps).heal().awaitFlows() }
	after("1 puts x").excuses(t, "no-consumer")
	after("1 at-most-once, 1 puts x, 2 deletes x, 2 dies").excuses(t, "consumer-killed")
	after(fullRound+"2 expires, 1 leaving, 1 left").excuses(t, "party-lost")
	begin().flow("1 puts x, 1 puts y").heal().at(time.Minute).flow("2 processed x").awaitFlows().excuses(t, "not-yet")

	// Another client's node happens to have the item's name.
	s := begin().flow("1 enqueuing x, 2 notes x, 1 enqueued x")
	s.change("/receipts/x", 0)
	s.heal().awaitFlows().excuses(t, "no-consumer")
}

func TestAMovedItemIsNotCalledDeleted(t *testing.T) {
	s := begin().flow("2 watches, 1 puts x, 2 deletes x")
	s.fact(history.Fact{Kind: history.NodeChanged, Server: 1, Zxid: s.zxid, Path: "/running/x", Guest: &history.Guest{Event: wire.NodeCreated}})
	require.Regexp(t, "moved to /running/x .* still there", s.heal().awaitFlows().onlyFinding(t).Message)
}

func TestABlockedFlushIsTheLibrarysLeak(t *testing.T) {
	left := func(strict bool) *script {
		s := begin().heal()
		s.tell(1, history.Returned, "", nil)
		s.census(strict)
		s.blocked(1, history.Group{State: "chan send", Stack: stack(in(zk, "(*Conn).flushRequests"))})
		return s
	}
	left(false).excuses(t, "blocked-flush")
	left(true).finds(t, "goroutine-leak: left in zk.(*Conn).flushRequests after close")
}

func TestAnExcuseUsesHostNames(t *testing.T) {
	s := &script{}
	s.tell(1, history.LeaseGranted, "", &history.Guest{TTL: time.Second})
	s.tell(1, history.DeclaredLeader, "/e", nil)
	s.at(time.Second).tell(2, history.DeclaredLeader, "/e", nil)
	log := s.stop().log.Sorted()
	log.End = &history.End{At: s.now, HostNames: map[int]string{1: "app1"}}
	excused := programs.Grants().Check(log).Excused
	require.Len(t, excused, 1)
	require.Contains(t, excused[0].Message, "the lease of app1")
}

func TestAFallingTokenIsBlamedOnlyIfTheOldLeaderWasDeposed(t *testing.T) {
	const blame = "with the token 1, which is lower than its predecessor's 2"
	cut := func(client int) outcome.Finding {
		return takeover(history.Fault{Kind: "cut"}, &history.Hosts{Clients: []int{client}}, 3*time.Second, 2, 1).onlyFinding(t)
	}
	require.Contains(t, cut(1).Message, blame)
	require.NotContains(t, cut(3).Message, blame)
	require.Equal(t, cut(3).Signature, cut(1).Signature)
}
