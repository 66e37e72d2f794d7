package checkers

import (
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// leases records a lease of one second that is granted a tick after its request.
func (s *story) leases(client int) {
	s.fact(history.LeaseGranted, 0, history.Fact{Client: client, Guest: &history.Guest{Since: s.at, TTL: time.Second}})
}

// holdsLease acquires the lock under a new lease.
func (s *story) holdsLease(client int, token int64) {
	s.leases(client)
	s.acquire(client, token)
}

func (s *story) leaseEnds(client int, how history.ServiceEventKind, by int) {
	s.fact(history.ServiceActed, 0, history.Fact{Client: client, Service: &history.ServiceEvent{Kind: how, By: by, Lease: 42}})
}

func (s *story) waits(d time.Duration) { s.at = s.at.Add(d) }

func TestBeliefUnderLeases(t *testing.T) {
	expired, live := []string{"ME-belief: overlap after lease expiry"}, []string{"ME-belief: overlap with a live lease"}
	clockFault := history.Fact{Fault: &history.Fault{Kind: "clockrate"}}
	readAloud(t, Belief(), LeaseExpired, []chapter{
		{name: "the first lease has run out", log: func(s *story) {
			s.holdsLease(1, 1)
			s.waits(time.Second)
			s.holdsLease(2, 2)
			s.release(1)
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: expired, classes: limitation,
			says: "; the lease of client A (1s from 0.000000s) had run out"},

		{name: "it has not", log: func(s *story) {
			s.holdsLease(1, 1)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "an operator has revoked it, which no holder can foresee", log: func(s *story) {
			s.holdsLease(1, 1)
			s.leaseEnds(1, history.LeaseRevoked, 0)
			s.holdsLease(2, 2)
		}, verdict: outcome.Pass, examined: 2},

		{name: "its holder has revoked it", log: func(s *story) {
			s.holdsLease(1, 1)
			s.leaseEnds(1, history.LeaseRevoked, 1)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "the service has expired it early", log: func(s *story) {
			s.holdsLease(1, 1)
			s.leaseEnds(1, history.LeaseExpired, 0)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "only the service knows of the first lease", log: func(s *story) {
			s.acquire(1, 1)
			s.leaseEnds(1, history.LeaseExpired, 0)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: expired, classes: limitation, says: "lease 2a of client A ended"},

		{name: "it was renewed", log: func(s *story) {
			s.holdsLease(1, 1)
			s.waits(600 * time.Millisecond)
			s.leases(1)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "a later lease does not hide the expiry", log: func(s *story) {
			s.holdsLease(1, 1)
			s.waits(time.Second)
			s.holdsLease(2, 2)
			s.tick()
			s.leases(1)
		}, verdict: outcome.Fail, examined: 2, found: expired, classes: limitation},

		{name: "the lease of an earlier incarnation is no excuse", log: func(s *story) {
			s.leases(1)
			s.dies(1)
			s.acquire(1, 1)
			s.waits(time.Second)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "nor is one that the newcomer has replaced", log: func(s *story) {
			s.leases(2)
			s.waits(time.Second)
			s.holdsLease(1, 0)
			s.tick()
			s.holdsLease(2, 0)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "nor that of the newcomer's earlier hold", log: func(s *story) {
			s.holdsLease(2, 0)
			s.release(2)
			s.waits(time.Second)
			s.holdsLease(1, 0)
			s.acquire(2, 0)
		}, verdict: outcome.Fail, examined: 3, found: live},

		{name: "the newcomer learns of its grant after the expiry", log: func(s *story) {
			waiting := s.call(lockOp(history.Acquire, 2, 0))
			s.leases(2)
			s.waits(time.Second)
			s.holdsLease(1, 0)
			s.end(waiting, history.OK, nil)
		}, verdict: outcome.Fail, examined: 2, found: expired, classes: limitation},

		{name: "a wrong clock can end a lease early", log: func(s *story) {
			s.fact(history.FaultOn, 0, clockFault)
			s.holdsLease(1, 1)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: expired, classes: limitation, says: "a clock that was wrong from 0.100000s"},

		{name: "unless it was right again before the request", log: func(s *story) {
			s.fact(history.FaultOn, 0, clockFault)
			s.fact(history.FaultOff, 0, clockFault)
			s.tick()
			s.holdsLease(1, 1)
			s.holdsLease(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: live},

		{name: "guest servers have no sessions", log: func(s *story) {
			s.fact(history.Started, 1, history.Fact{Client: history.ServerAsClient(1)})
			s.acquire(1, 1)
			s.acquire(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: []string{"ME-belief: overlap without a lease"}, says: "p.Lease"},

		{name: "a fault may have ended a lease that nobody recorded", log: func(s *story) {
			s.fact(history.Started, 1, history.Fact{Client: history.ServerAsClient(1)})
			s.acquire(1, 1)
			s.fact(history.FaultOn, 0, history.Fact{Fault: &history.Fault{Kind: "cut"}})
			s.acquire(2, 2)
		}, verdict: outcome.Fail, examined: 2, found: []string{"ME-belief: overlap without a lease"}, classes: limitation, says: "no lease is recorded"},
	})
}

func TestEffectsUnderLeases(t *testing.T) {
	overwrites := func(stall time.Duration) func(*story) {
		return func(s *story) {
			s.holdsLease(1, 1)
			s.reads(1, 0, 0)
			s.waits(stall)
			s.holdsLease(2, 2)
			s.reads(2, 0, 0)
			s.writes(2, 1, 1)
			s.writes(1, 1, 2)
		}
	}
	readAloud(t, Effects(), LeaseExpired, []chapter{
		{name: "the lease has run out", log: overwrites(time.Second), verdict: outcome.Fail, examined: 2,
			found: []string{"ME-effect: update lost after lease expiry"}, classes: limitation},
		{name: "it has not", log: overwrites(0), verdict: outcome.Fail, examined: 2,
			found: []string{"ME-effect: update lost with a live lease"}},
	})
}
