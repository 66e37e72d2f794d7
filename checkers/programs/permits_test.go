package programs_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/wire"
)

func TestPermitFreed(t *testing.T) {
	const leaked = "permit-freed: a node of a live session takes a permit"
	// Client 1 does something after a turn. Then client 2 takes turns, and so may client 1.
	semaphore := func(first func(*script), afterwards ...int) *script {
		s := beginWithSession()
		s.tell(1, factkind.DeclaredPermits, "lock", &history.Guest{Permits: 2})
		s.turn(1, 1)
		first(s)
		s.heal()
		for i := range 20 {
			s.at(healed+time.Duration(3*i)*time.Second).turn(afterwards[i%len(afterwards)], 10+i)
		}
		return s
	}
	leaves := func(node wire.Path) func(*script) { return func(s *script) { s.change(node, 1, "") } }
	leaks := leaves(lockNode(2))
	require.True(t, semaphore(leaks, 1, 2).undecided())
	semaphore(leaks, 1, 2).giveUp().finds(t, leaked)
	semaphore(leaks, 2).giveUp().finds(t, leaked)

	older := semaphore(leaks, 1, 2)
	older.log.BroadWaits = true
	require.False(t, older.undecided())

	for name, first := range map[string]func(*script){
		"it holds the permit": func(s *script) { s.lockOp(1, history.Acquire, history.OK, func() { leaks(s) }) },
		"it holds two permits": func(s *script) {
			s.lockOp(1, history.Acquire, history.OK, func() { leaks(s); s.change(lockNode(3), 1, "") })
		},
		"it watches the queue": func(s *script) {
			leaks(s)
			s.send(1, history.Op{Name: "getChildren", Path: "/lock", Watches: true}, history.OK)
		},
		"it has returned":          func(s *script) { leaks(s); s.tell(1, history.Returned, "", nil) },
		"the node is elsewhere":    leaves("/lock/members/n-0000000002"),
		"the node is another kind": leaves("/lock/owner"),
		"all permits are taken": func(s *script) {
			leaks(s)
			for client := 3; client <= 4; client++ {
				s.connect(client, wire.SessionID(client))
				s.lockOp(client, history.Acquire, history.OK, func() { s.change(lockNode(client), s.session[client], "") })
			}
		},
	} {
		s := semaphore(first, 2)
		require.False(t, s.undecided(), name)
		require.NotContains(t, s.giveUp().verdicts(), leaked+" [bug]", name)
	}

	const protected = "/lock/_c_0123456789abcdef0123456789abcdef-lock-"
	semaphore(func(s *script) {
		s.change(protected+"0000000002", 1, "")
		s.lockOp(1, history.Acquire, history.OK, func() { s.change(protected+"0000000003", 1, "") })
		s.lockOp(1, history.Release, history.OK, func() { s.change(protected+"0000000003", 1) })
	}, 1, 2).giveUp().excuses(t, "double-create")
}
