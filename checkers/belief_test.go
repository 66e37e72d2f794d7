package checkers

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestBelief(t *testing.T) {
	const excused, live = "ME-belief: overlap after session loss", "ME-belief: overlap with a live session"
	readAloud(t, Belief(), lostWhileHeld, []chapter{
		{name: "one after the other", log: func(s *story) {
			s.acquire(1, 1)
			s.release(1)
			s.acquire(2, 2)
			s.release(2)
		}, verdict: outcome.Pass, examined: 2},

		{name: "a hold ends with its program", log: func(s *story) {
			s.acquire(1, 1)
			s.fact(history.Returned, 0, history.Fact{Client: 1})
			s.acquire(2, 2)
			s.dies(1)
		}, verdict: outcome.Pass, examined: 2},

		{name: "but not sooner, or with another program", log: func(s *story) {
			s.acquire(1, 1)
			s.fact(history.Returned, 0, history.Fact{Client: 3})
			s.acquire(2, 2)
			s.fact(history.Returned, 0, history.Fact{Client: 1})
		}, verdict: outcome.Fail, examined: 2, found: []string{live}},

		{name: "a goroutine holds on after its program", log: func(s *story) {
			s.acquire(1, 1)
			s.fact(history.Returned, 0, history.Fact{Client: 1})
			s.acquire(2, 2)
			s.release(1)
		}, verdict: outcome.Fail, examined: 2, found: []string{live}},

		{name: "belief ends where release is called", log: func(s *story) {
			s.acquire(1, 1)
			letting := s.call(lockOp(history.Release, 1, 0))
			s.acquire(2, 2)
			s.end(letting, history.Unknown, nil)
		}, verdict: outcome.Pass, examined: 2},

		{name: "and begins where acquire returns", log: func(s *story) {
			waiting := s.call(lockOp(history.Acquire, 2, 2))
			s.acquire(1, 1)
			s.release(1)
			s.end(waiting, history.OK, nil)
		}, verdict: outcome.Pass, examined: 2},

		{name: "two at once after the first lost its session", log: func(s *story) {
			s.acquire(1, 1)
			s.closing(1)
			s.acquire(2, 2)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{excused}, classes: limitation,
			says: "client A had held /lock since 0.200000s without releasing it when client B also acquired it at 0.500000s; session 0xa1 of client A had begun to close at 0.300000s"},

		{name: "no expiry excuses the same token", log: func(s *story) {
			s.acquire(1, 7)
			s.closing(1)
			s.acquire(2, 7)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{excused + "; with the same token"}},

		{name: "who is dead believes nothing", log: func(s *story) {
			s.acquire(1, 1)
			s.dies(1)
			s.acquire(2, 2)
			s.release(2)
		}, verdict: outcome.Pass, examined: 2},

		{name: "but its next life may", log: func(s *story) {
			s.dies(1)
			s.acquire(1, 1)
			s.acquire(2, 2)
			s.dies(1)
		}, verdict: outcome.Fail, examined: 2, found: []string{live}},

		{name: "two at once with both sessions alive", log: func(s *story) {
			s.acquire(1, 1)
			s.acquire(2, 2)
			s.release(1)
			s.release(2)
		}, verdict: outcome.Fail, examined: 2, found: []string{live}},

		{name: "a session that ends too late excuses nothing", log: func(s *story) {
			s.acquire(1, 1)
			s.acquire(2, 2)
			s.closing(1)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{live}},

		{name: "nor does the session of the one who came later", log: func(s *story) {
			s.acquire(1, 1)
			s.closing(2)
			s.acquire(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: []string{live}},

		{name: "a grant that is told after its session's end", log: func(s *story) {
			late := s.call(lockOp(history.Acquire, 1, 1))
			s.closing(1)
			s.acquire(2, 2)
			s.end(late, history.OK, nil)
		}, verdict: outcome.Fail, examined: 2, found: []string{excused}, classes: limitation,
			says: "client B had held /lock since 0.400000s without releasing it when client A also acquired it at 0.500000s; session 0xa1 of client A had"},

		{name: "without tokens either may have been first", log: func(s *story) {
			late := s.call(lockOp(history.Acquire, 1, 0))
			s.closing(1)
			s.acquire(2, 0)
			s.end(late, history.OK, nil)
		}, verdict: outcome.Fail, examined: 2, found: []string{excused}, classes: limitation},

		{name: "nor does one token alone tell who was", log: func(s *story) {
			s.acquire(1, 5)
			s.closing(1)
			s.acquire(2, 0)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{excused}, classes: limitation},

		{name: "three at once are both kinds", log: func(s *story) {
			s.acquire(1, 1)
			s.closing(1)
			s.acquire(2, 2)
			s.acquire(3, 3)
		}, verdict: outcome.Fail, examined: 3, threat: 1, found: []string{excused, live},
			classes: []outcome.Class{outcome.Limitation, outcome.Bug}},

		{name: "different locks", log: func(s *story) {
			s.acquire(1, 1)
			s.did(history.Op{Kind: history.Acquire, Client: 2, Name: "/other"}, history.OK)
		}, verdict: outcome.Pass, examined: 2},

		{name: "a client that asks again no longer believes", log: func(s *story) {
			s.acquire(1, 1)
			again := s.call(lockOp(history.Acquire, 1, 3))
			s.acquire(2, 2)
			s.release(2)
			s.end(again, history.OK, nil)
		}, verdict: outcome.Pass, examined: 3},

		{name: "who was refused believes nothing", log: func(s *story) {
			s.did(lockOp(history.Acquire, 1, 0), history.Fail)
			s.did(lockOp(history.Acquire, 2, 0), history.Unknown)
			s.did(lockOp(history.Phantom, 3, 0), history.OK)
		}, verdict: outcome.Vacuous},
	})
}

func TestPhantom(t *testing.T) {
	readAloud(t, Phantom(), lostWhileAcquire, []chapter{
		{name: "every grant has its node", log: func(s *story) {
			s.acquire(1, 1)
			s.release(1)
			s.acquire(2, 2)
		}, verdict: outcome.Pass, examined: 2},

		{name: "a grant without one", log: func(s *story) {
			s.acquire(1, 1)
			asking := s.call(lockOp(history.Phantom, 2, 0))
			s.closing(2)
			s.end(asking, history.OK, nil)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{"U6-phantom-acquire: granted without its node"},
			says: "client B requested /lock at 0.300000s and acquired it at 0.500000s, but found that the lock was not its own"},

		{name: "a session lost while an acquire fails is a threat that was met", log: func(s *story) {
			asking := s.call(lockOp(history.Acquire, 1, 0))
			s.closing(1)
			s.end(asking, history.Fail, nil)
			s.acquire(2, 1)
			s.closing(2)
		}, verdict: outcome.Pass, examined: 1, threat: 1},

		{name: "nobody was granted anything", log: func(s *story) {
			s.did(lockOp(history.Acquire, 1, 0), history.Fail)
			s.release(1)
		}, verdict: outcome.Vacuous},
	})
}

func TestAForcedExpiryDoesNotExcuseTheSameToken(t *testing.T) {
	for token, want := range map[int64]excuses.Result{7: excuses.Bug, 8: excuses.Pass} {
		e, err := gather(&tell(func(s *story) {
			s.end(s.call(history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake, Session: sessionOf(1)}), history.OK, nil)
			s.acquire(1, 7)
			s.fact(history.FaultOn, 0, history.Fact{Fault: &history.Fault{Kind: "expire"}, Hosts: &history.Hosts{Clients: []int{1}}})
			s.closing(1)
			s.acquire(2, token)
		}).Log)
		require.NoError(t, err)
		_, excuse := excuses.OfOverlap(e.index(), excuses.LockOverlap, e.index().Overlaps()[0])
		require.Equal(t, want, excuse.Result, token)
	}
}
