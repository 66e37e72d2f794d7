package recovery_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// story is the evidence of three servers and of clients with sessions of four seconds.
type story struct{ history.Log }

func ms(n int) clock.Instant { return clock.Instant(time.Duration(n) * time.Millisecond) }

func (s *story) fact(at int, server int, kind history.FactKind, note string) {
	s.Fact(history.Fact{At: ms(at), Server: server, Kind: kind, Note: note})
}

func (s *story) session(at int, kind history.FactKind, id wire.SessionID) {
	s.Fact(history.Fact{At: ms(at), Server: 1, Kind: kind, Session: id})
}

// uses says whose session it is.
func (s *story) uses(client int, id wire.SessionID) {
	s.Return(s.Call(ms(100), history.Op{Kind: history.Wire, Name: "create", Client: client, Session: id}), ms(110), history.OK, nil)
}

// leads is a server that leads and commits.
func (s *story) leads(at, server int) {
	s.fact(at, server, history.Established, "")
	s.fact(at+10, server, history.Committed, "")
}

func TestOutages(t *testing.T) {
	for _, c := range []struct {
		name string
		log  func(s *story)
		want []recovery.Outage
	}{
		{"a leader that nobody loses", func(s *story) {
			s.leads(0, 1)
			s.fact(500, 2, history.Stopped, "killed")
		}, nil},

		{"it crashes", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 1, history.Stopped, "killed")
			s.fact(1250, 2, history.Established, "")
			s.fact(1900, 2, history.Committed, "")
		}, []recovery.Outage{{Cause: recovery.Crash, Leader: 250e6, Commit: 900e6}}},

		{"its disk fails", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 1, history.Halted, "a sync failed")
			s.leads(1100, 2)
		}, []recovery.Outage{{Cause: recovery.Disk, Leader: 100e6, Commit: 110e6}}},

		{"it is cut off, and the others notice first: the time counts from the cut", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 0, history.FaultOn, "at 1s for 9s isolate leader")
			s.leads(3200, 2)
			s.fact(3300, 1, history.Role, "looking: no quorum follows it any more")
		}, []recovery.Outage{{Cause: recovery.CutOff, Leader: 2200e6, Commit: 2210e6}}},

		{"a slow link that it bore for a while: the time counts from its last commit", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 0, history.FaultOn, "at 1s for 9s slowlink server 1 by 400ms")
			s.fact(2000, 1, history.Committed, "")
			s.fact(4000, 1, history.Role, "looking: no quorum follows it any more")
			s.leads(4500, 1)
		}, []recovery.Outage{{Cause: recovery.Slow, Leader: 2500e6, Commit: 2510e6}}},

		{"faults of others, of clients, and of before have no part in it", func(s *story) {
			s.leads(0, 1)
			s.fact(100, 0, history.FaultOn, "at 100ms for 100ms isolate leader")
			s.fact(200, 0, history.FaultOff, "at 100ms for 100ms isolate leader")
			s.fact(300, 1, history.Committed, "")
			s.fact(400, 0, history.FaultOn, "at 400ms for 9s pause server 1")
			s.fact(500, 0, history.FaultOn, "at 500ms for 9s isolate server 2")
			s.fact(500, 0, history.FaultOn, "at 500ms for 9s isolate client 1")
			s.leads(3000, 3)
		}, []recovery.Outage{{Cause: recovery.Standstill, Leader: 2600e6, Commit: 2610e6}}},

		{"its followers are lost", func(s *story) {
			s.leads(0, 1)
			s.fact(400, 0, history.FaultOn, "at 400ms for 9s kill server 2")
			s.fact(500, 0, history.FaultOn, "at 500ms for 9s kill server 3")
			s.fact(600, 1, history.Role, "looking: no quorum follows it any more")
			s.leads(9500, 1)
		}, []recovery.Outage{{Cause: recovery.Crash, Leader: 9100e6, Commit: 9110e6}}},

		{"two faults may have been it", func(s *story) {
			s.leads(0, 1)
			s.fact(400, 0, history.FaultOn, "at 400ms for 9s clockrate servers to 150%")
			s.fact(500, 0, history.FaultOn, "at 500ms for 9s isolate minority")
			s.leads(3000, 3)
		}, []recovery.Outage{{Cause: recovery.Several, Leader: 2600e6, Commit: 2610e6}}},

		{"the next one is lost before it is of any use: that is one outage", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 1, history.Stopped, "killed")
			s.fact(1200, 2, history.Established, "")
			s.fact(1250, 2, history.Stopped, "killed")
			s.leads(2000, 3)
		}, []recovery.Outage{{Cause: recovery.Crash, Leader: 1000e6, Commit: 1010e6}}},

		{"the run ends before", func(s *story) {
			s.leads(0, 1)
			s.fact(1000, 1, history.Role, "looking: out of zxids")
		}, []recovery.Outage{{Cause: recovery.Unprovoked}}},

		{"of five sessions one ends with its client, one is of a client that is cut off, one finds no leader in time, and one ends much later", func(s *story) {
			s.leads(0, 1)
			for id := range wire.SessionID(5) {
				s.session(50, history.SessionOpened, id+1)
				s.uses(int(id)+1, id+1)
			}
			s.fact(900, 0, history.FaultOn, "at 900ms for 9s cut client 2")
			s.fact(1000, 1, history.Stopped, "killed")
			s.leads(2000, 1)
			s.Fact(history.Fact{At: ms(2100), Kind: history.ClientStopped, Client: 1})
			for id := range wire.SessionID(3) {
				s.session(6500, history.SessionExpired, id+1)
			}
			s.session(9000, history.SessionExpired, 4)
		}, []recovery.Outage{{Cause: recovery.Crash, Leader: 1000e6, Commit: 1010e6, Sessions: 3, Lost: 1}}},

		{"nobody looks after sessions when all faults are over", func(s *story) {
			s.leads(0, 1)
			s.session(50, history.SessionOpened, 1)
			s.fact(1000, 1, history.Stopped, "killed")
			s.leads(2000, 1)
			s.fact(3000, 0, history.Healed, "")
			s.session(6500, history.SessionExpired, 1)
			s.fact(7000, 1, history.Stopped, "killed")
			s.leads(7500, 1)
		}, []recovery.Outage{{Cause: recovery.Crash, Leader: 1000e6, Commit: 1010e6}, {Cause: recovery.Crash, Leader: 500e6, Commit: 510e6}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var s story
			c.log(&s)
			require.Equal(t, c.want, recovery.Of(&s.Log, 4*time.Second))
		})
	}
}

// Real runs have outages of most causes, all of which end, and none begins before there is a leader.
func TestOutagesOfRuns(t *testing.T) {
	s := scenarios.Servers()
	tally, outages := recovery.Tally{}, 0
	for seed := uint64(1); seed <= 20; seed++ {
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{History: true})
		for _, x := range recovery.Of(out.History, s.Session) {
			require.Positive(t, x.Commit, "seed %d", seed)
			require.LessOrEqual(t, x.Leader, x.Commit, "seed %d", seed)
			require.LessOrEqual(t, x.Lost, x.Sessions, "seed %d", seed)
			require.LessOrEqual(t, x.Sessions, s.Clients+1, "seed %d", seed)
			tally.Add(x)
			outages++
		}
	}
	require.Greater(t, outages, 10)
	require.Greater(t, len(tally), 2)
	calm := s.WithoutFaults()
	out, _ := scenarios.Run(calm, calm.Draw(1), scenarios.Options{History: true})
	require.Empty(t, recovery.Of(out.History, s.Session))
}

// Every kind of fault that servers can have belongs to a cause.
func TestEveryFaultIsACause(t *testing.T) {
	for _, k := range fault.General() {
		menu := fault.Menu{Servers: 3, Kinds: []fault.Kind{k.Kind}, Stages: []string{"commit"}, Max: 1, From: time.Second, Until: time.Second, Session: time.Second}
		clauses := fault.Draw(rng.New(1), menu)
		require.Len(t, clauses, 1)
		var s story
		s.leads(0, 1)
		s.fact(1000, 0, history.FaultOn, clauses[0].String())
		s.leads(2000, 2)
		all := recovery.Of(&s.Log, time.Second)
		require.Len(t, all, 1)
		require.NotContains(t, []recovery.Cause{"", recovery.Several, recovery.Unprovoked}, all[0].Cause, clauses[0])
	}
}
