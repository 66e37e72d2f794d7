package programs_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// stop tells the programs of a run with the rules of holds to stop.
func (s *script) stop() *script {
	s.now = s.now.Add(time.Second)
	s.tell(0, history.Census, "", &history.Guest{Since: s.now, HoldRules: true})
	return s
}

func (s *script) fault(kind string, client int, from, to time.Duration) {
	f, hosts := &history.Fault{Kind: kind}, &history.Hosts{Clients: []int{client}}
	s.at(from).fact(history.Fact{Kind: history.FaultOn, Fault: f, Hosts: hosts})
	s.at(to).fact(history.Fact{Kind: history.FaultOff, Fault: f, Hosts: hosts})
}

func TestOneHolder(t *testing.T) {
	const live = "one-holder: overlap with a live session"
	twoLeaders := func(between func(*script)) *script {
		s := begin()
		s.change(lockNode(1), 1, "")
		s.change(lockNode(2), 2, "")
		s.tell(1, history.DeclaredLeader, "/lock", nil)
		between(s.at(time.Second))
		s.tell(2, history.DeclaredLeader, "/lock", nil)
		s.tell(1, history.DeclaredNotLeader, "/lock", nil)
		return s.stop()
	}
	deletedBy := func(client int) func(*script) {
		return func(s *script) {
			s.send(client, history.Op{Name: "delete", Path: lockNode(1)}, history.Pending)
			s.change(lockNode(1), 1)
		}
	}
	twoLeaders(func(*script) {}).finds(t, live)
	twoLeaders(deletedBy(1)).finds(t, live+"; after deleting its own node")
	twoLeaders(deletedBy(2)).finds(t, live)
	twoLeaders(deletedBy(3)).excuses(t, "node-deleted")
	twoLeaders(func(s *script) { s.tell(1, history.DeclaredNotLeader, "/lock", nil) }).finds(t)
	twoLeaders(func(s *script) {
		s.fact(history.Fact{Kind: history.SessionClosing, Server: 1, Session: 1})
		s.expire(1, lockNode(1))
	}).finds(t)
}

func TestAProtectedCreateThatMissesItsParentIsAKnownDefect(t *testing.T) {
	const prefix = "/lock/_c_0123456789abcdef0123456789abcdef-lock-"
	lookUp := func(code wire.Code, status history.Status) *script {
		s := begin()
		s.log.HoldRules = true
		s.send(1, history.Op{Name: "create", Path: prefix}, history.Unknown)
		s.send(1, history.Op{Name: "getChildren2", Path: "/lock", Code: code}, status)
		s.change(prefix+"0000000000", 1, "")
		s.tell(2, history.AcquireBegan, "/lock", nil)
		return s.heal().giveUp()
	}
	lookUp(wire.NoNode, history.Fail).finds(t)
	require.Equal(t, 1, lookUp(wire.NoNode, history.Fail).knownDefects(t))
	lookUp(wire.OK, history.Unknown).finds(t, "lock-granted: no waiter gets the lock; behind a node whose owner does not hold it")
}

func TestOverstays(t *testing.T) {
	// Client 1 is cut off from a service without sessions, and client 2 takes the lock.
	replaced := func(lease time.Duration) *script {
		s := &script{}
		s.log.HoldRules = true
		if lease > 0 {
			s.tell(1, history.LeaseGranted, "", &history.Guest{TTL: lease})
		}
		s.lockOp(1, history.Acquire, history.OK, func() {})
		s.fault("cut", 1, time.Second, healed)
		s.lockOp(2, history.Acquire, history.OK, func() {})
		return s.heal()
	}
	const lease, late = 2 * time.Second, healed + 5*time.Second
	require.True(t, replaced(lease).undecided())
	require.False(t, replaced(lease).at(late).undecided())
	replaced(lease).at(late).stop().finds(t, "holder-notified: its lease ran out")

	paused := replaced(lease)
	paused.fault("pause", 1, healed, late)
	paused.stop().finds(t)

	require.True(t, replaced(0).at(late).undecided())
	replaced(0).giveUp().stop().finds(t, "holder-notified: two holders")

	letsGo := replaced(0).at(late)
	letsGo.lockOp(1, history.Release, history.OK, func() {})
	require.False(t, letsGo.undecided())
	letsGo.giveUp().stop().finds(t)
}

func TestAStandbyThatDeclaresAViewCompetes(t *testing.T) {
	for request, want := range map[string]int{"create": 1, "getData": 0} {
		s := begin()
		s.change(lockNode(1), 1, "")
		s.tell(1, history.DeclaredLeader, "/lock", nil)
		s.tell(2, history.DeclaredData, "/c", &history.Guest{})
		s.send(2, history.Op{Name: request, Path: lockNode(2)}, history.OK)
		contended := 0
		for _, c := range s.stop().checks(t) {
			contended += c.Threats[declared.Contended]
		}
		require.Equal(t, want, contended, request)
	}
}

func TestALeaseIsAdvisedOnlyForAHoldThatMayRestOnOne(t *testing.T) {
	for election, advised := range map[wire.Path]bool{"/lock": false, "/in/redis": true} {
		s := begin()
		s.change(lockNode(1), 1, "")
		s.change(lockNode(2), 2, "")
		s.tell(1, history.DeclaredLeader, election, nil)
		s.at(time.Second).tell(2, history.DeclaredLeader, election, nil)
		s.tell(1, history.DeclaredNotLeader, election, nil)
		s.fact(history.Fact{Kind: history.Started, Server: 4, Client: history.ServerAsClient(4)}) // the test has a server of its own
		s.stop()
		f := s.onlyFinding(t)
		require.Equal(t, "one-holder: overlap without a lease", f.Signature)
		require.Equal(t, advised, strings.Contains(f.Message, "record its lease"), f.Message)
	}
}
