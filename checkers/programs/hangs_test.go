package programs_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func inRequest(state string, main bool) history.Group {
	return history.Group{Main: main, State: state, Stack: stack(in(zk, "(*Conn).request"), inTest("worker"))}
}

func TestHangNamesTheGoroutineThatIsStuck(t *testing.T) {
	s := begin()
	s.send(1, history.Op{Name: "closeSession"}, history.OK)
	s.heal().census(false)
	s.blocked(1, history.Group{Main: true, State: "chan receive", Stack: stack(inTest("main"))})
	s.blocked(1, inRequest("chan receive", false))
	s.blocked(1, history.Group{State: "select", Stack: stack(in(zk, "(*Conn).sendLoop"))})
	s.blocked(1, history.Group{State: "chan receive", Stack: stack(inTest("drain"))})
	s.finds(t, "program-stuck: waits in app.main; for a goroutine in zk.(*Conn).request; after the session was closed")
}

func TestHangsInOneFunctionDifferByCause(t *testing.T) {
	const family = "program-stuck: waits in zk.(*Conn).request; "
	for cause, happens := range map[string]func(s *script){
		"after the client stopped reconnecting": func(s *script) { s.dial(1, "refused") },
		"the handshake is not answered":         func(s *script) { s.send(1, history.Op{Name: history.Handshake}, history.Pending) },
		"the client cannot reconnect":           func(s *script) { s.at(end-time.Second).dial(1, "refused") },
	} {
		s := begin().heal()
		happens(s)
		s.census(false)
		s.blocked(1, inRequest("chan receive", true))
		s.finds(t, family+cause)
	}
}

func TestNoHangWhileOthersTakeTurns(t *testing.T) {
	s := begin().heal()
	s.at(16*time.Second).tell(2, history.DeclaredLeader, "/election", nil)
	s.census(false)
	s.blocked(1, inRequest("select", true))
	s.finds(t)
}

// Client 1 waits for client 2, which waits for an older node of client 1.
func TestHangInALockQueueBlamesTheOldestNode(t *testing.T) {
	for status, cause := range map[history.Status]string{
		history.OK:      "behind a node that its owner did not delete",
		history.Unknown: "behind a node whose create reply was lost",
	} {
		s := begin()
		s.change("/lock/0", 1, "")
		s.send(1, history.Op{Name: "create", Path: "/lock/0", Zxid: s.zxid}, status)
		s.change("/lock/1", 2, "")
		s.change("/lock/2", 1, "")
		s.send(2, history.Op{Name: "getData", Path: "/lock/0", Watches: true}, history.OK)
		s.send(1, history.Op{Name: "getData", Path: "/lock/1", Watches: true}, history.OK)
		s.heal().census(false)
		for client := 1; client <= 2; client++ {
			s.blocked(client, history.Group{Main: true, State: "chan receive", Stack: stack(in(zk, "(*Lock).Lock"), inTest("main"))})
			s.connected(client)
		}
		s.finds(t, "program-stuck: waits in zk.(*Lock).Lock; "+cause)
	}
}

func TestHangBehindAFailedDelete(t *testing.T) {
	s := begin()
	s.change("/lock/0", 1, "")
	s.send(1, history.Op{Name: "delete", Path: "/lock/0"}, history.Unknown)
	s.send(2, history.Op{Name: "getData", Path: "/lock/0", Watches: true}, history.OK)
	s.send(2, history.Op{Name: "exists", Path: "/polled/meanwhile"}, history.OK)
	s.heal().census(false)
	s.blocked(2, history.Group{Main: true, State: "chan receive", Stack: stack(inTest("lock"))})
	s.connected(2)
	s.finds(t, "program-stuck: waits in app.lock; behind a node whose delete failed")
}

func TestDoubleCreateOfCurrentZKIsKnown(t *testing.T) {
	const id = "/lock/_c_0123456789abcdef0123456789abcdef-lock-"
	waits := func(second wire.Path, strict bool) *script {
		s := begin()
		s.send(1, history.Op{Name: "create", Path: id}, history.Unknown)
		s.change(id+"0", 1, "")
		s.change(second, 1, "")
		s.send(1, history.Op{Name: "getData", Path: id + "0", Watches: true}, history.OK)
		s.heal().census(strict)
		s.blocked(1, history.Group{Main: true, State: "chan receive", Stack: stack(in(zk, "(*Lock).Lock"), inTest("main"))})
		s.connected(1)
		return s
	}
	const family = "program-stuck: waits in zk.(*Lock).Lock; behind a node whose create reply was lost"
	waits(id+"1", false).finds(t)
	require.Equal(t, 1, waits(id+"1", false).knownDefects(t))
	waits(id+"1", true).finds(t, family+"; a protected create made two nodes")
	waits("/lock/_c_ffffffffffffffffffffffffffffffff-lock-1", false).finds(t, family) // the program has called Lock again
}

func TestHangOnAWatchThatCameTooLate(t *testing.T) {
	s := begin()
	s.change("/lock", 2, "")
	s.change("/lock", 2)
	s.send(1, history.Op{Name: "exists", Path: "/lock", Watches: true, Code: wire.NoNode}, history.Fail)
	s.heal().census(false)
	s.blocked(1, history.Group{Main: true, State: "chan receive", Stack: stack(inTest("lock"))})
	s.connected(1)
	s.finds(t, "program-stuck: waits in app.lock; on a watch of a node that was already deleted")
}

func TestSlowHandshakeOfCurrentZKIsKnown(t *testing.T) {
	waits := func(state string, strict bool) *script {
		s := begin()
		s.send(1, history.Op{Name: history.Handshake}, history.Pending)
		s.heal().census(strict)
		s.blocked(1, inRequest(state, true))
		s.blocked(1, history.Group{State: "sync.Cond.Wait", Stack: stack(in(zk, "(*Conn).authenticate"))})
		return s
	}
	const signature = "program-stuck: waits in zk.(*Conn).request; the handshake is not answered"
	waits("select", false).finds(t)
	require.Equal(t, 1, waits("select", false).knownDefects(t))
	waits("select", true).finds(t, signature)
	waits("chan receive", false).finds(t, signature) // an old release, whose calls outlive Close
}

func TestASlowHandshakeExplainsAHangOnlyUntilSoonAfterItsEnd(t *testing.T) {
	waited := func(from, until time.Duration, strict bool) *script {
		s := begin().heal()
		hello := s.log.Call(clock.Instant(from), history.Op{Name: history.Handshake, Client: 1, Kind: history.Wire})
		s.log.Return(hello, clock.Instant(until), history.Unknown, nil)
		s.census(strict)
		s.blocked(1, inRequest("select", true))
		return s
	}
	const family = "program-stuck: waits in zk.(*Conn).request; "
	waited(healed, end-time.Second, false).finds(t)
	require.Equal(t, 1, waited(healed, end-time.Second, false).knownDefects(t))
	waited(healed, end-time.Second, true).finds(t, family+"the handshake is not answered")
	waited(healed, end-6*time.Second, false).finds(t, family+"after the client stopped reconnecting")
	waited(end-2*time.Second, end-time.Second, false).finds(t, family+"after the client stopped reconnecting")
}

func TestASignatureNamesNoClosure(t *testing.T) {
	for function, want := range map[string]string{
		"(*Cache).loop": "(*Cache).loop", "(*Cache).loop.func1": "(*Cache).loop", "(*Cache).loop.(*Cache).loop.func1.func2": "(*Cache).loop",
		"Cache.loop.gowrap2": "Cache.loop", "watch.func1.1": "watch", "watch-range1": "watch", "function": "function",
	} {
		require.Equal(t, "busy-loop: in conf."+want, programs.LoopSignature(stack(in("example.org/conf", function))))
	}
}

func TestBusyLoop(t *testing.T) {
	s := begin()
	s.tell(1, history.Spinning, "", &history.Guest{Group: &history.Group{Count: 1, Stack: stack(in("example.org/conf", "watch"))}})
	s.finds(t, "busy-loop: in conf.watch")
}
