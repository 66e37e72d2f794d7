package zootest

import (
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// locking takes turns under the stock lock. It calls hold during each.
func locking(hold func(*Process)) func(*Process) {
	return func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			for lock := zk.NewLock(c, "/lock", zk.WorldACL(zk.PermAll)); p.Running() && lock.Lock() == nil; lock.Unlock() {
				p.Acquired(0)
				hold(p)
				p.Released()
			}
		})
	}
}

func briefly(*Process) { time.Sleep(300 * time.Millisecond) }

func incrementing(p *Process) {
	n := p.Counter("db").Read()
	briefly(p)
	p.Counter("db").Write(n + 1)
}

// leading becomes leader once, and steps down some time after its node is gone.
func leading(late time.Duration) func(*Process) {
	return func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			if _, err := c.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil {
				return
			}
			p.Leading("/leader")
			if there, _, gone, _ := c.ExistsW("/leader"); there {
				select {
				case <-gone:
					time.Sleep(late)
				case <-p.Context().Done():
				}
			}
			p.NotLeading("/leader")
		})
	}
}

func TestTheDefaultHuntDeposesAHolderInOneRunOfFive(t *testing.T) {
	const runs = 30
	for threat, program := range map[string]func(*Process){"session lost while held": locking(briefly), "session lost while leading": leading(time.Second)} {
		s, deposed := scenario("holders", World{Clients: 2}.orDefault(), program), 0
		for seed := range uint64(runs) {
			out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{})
			deposed += min(1, threats(out, threat))
		}
		t.Logf("%s: %d of %d runs", threat, deposed, runs)
		require.GreaterOrEqual(t, deposed, runs/5, threat)
	}
}

func TestOnlyALeaseThatRanOutIsBlamedOnTheLock(t *testing.T) {
	out := underIn(t, World{}, locking(incrementing), "at 0s on acquire 2 expire it")
	require.Empty(t, rulesBroken(out))
	require.True(t, slices.ContainsFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired }))

	out = underIn(t, World{}, locking(incrementing), "at 0s on read 2 for 6s isolate it")
	require.Subset(t, rulesBroken(out), []string{"ME-belief", "ME-effect"})
}

func TestAForcedExpiryDoesNotExcuseAClientThatKnowsOfIt(t *testing.T) {
	out := underIn(t, World{Clients: 2}, func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			if p.Name() == "client B" {
				time.Sleep(time.Second)
			}
			if _, err := c.Create("/lock", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil {
				_, _, changed, _ := c.ExistsW("/lock")
				<-changed // takes the loss of the watch for its turn
			}
			p.Acquired(0)
			time.Sleep(5 * time.Second)
			p.Released()
		})
	}, "at 0s on watching 1 expire client 2")
	require.Equal(t, []string{"ME-belief"}, rulesBroken(out))
}

func TestADeposedLeaderMustNoticeInTime(t *testing.T) {
	const deposes = "at 0s on acquire 1 expire it"
	require.Empty(t, rulesBroken(under(t, leading(5*time.Second), deposes)))
	require.Equal(t, []string{"leader-notified"}, rulesBroken(under(t, leading(8*time.Second), deposes)), "although it steps down before the faults end")
	require.Empty(t, rulesBroken(under(t, leading(8*time.Second), deposes, "at 2s for 4s cut client 1")), "a partition stops the clock")
	require.Empty(t, rulesBroken(underIn(t, World{Clients: 1, Settle: 20 * time.Second}, leading(8*time.Second), deposes)))
}

func TestAPartitionedLeaderIsAFindingInOlderPlansToo(t *testing.T) {
	s := scenario("partitioned", World{Clients: 1}.orDefault(), leading(0))
	p := s.Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.Cut, Who: fault.Client(1), At: clock.Span(time.Second), For: clock.Span(8 * time.Second)}}
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	require.Equal(t, []string{"leader-notified: it is partitioned"}, signaturesOf(out))

	p.Engine = 7
	out, _ = scenarios.Run(s, p, scenarios.Options{})
	require.Equal(t, []string{"leader-notified: it is partitioned"}, signaturesOf(out))
}

func threats(o *outcome.Outcome, name string) (n int) {
	for _, c := range o.Checks {
		n += c.Threats[name]
	}
	return n
}

func TestAForcedExpiryIsShrunkLikeOtherFaults(t *testing.T) {
	s := scenario("shrunk", World{Clients: 1}.orDefault(), leading(time.Minute))
	fails := func(p *scenarios.Plan) bool {
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		return slices.Contains(rulesBroken(out), "leader-notified")
	}
	p := s.Draw(1)
	p.Faults = nil
	for _, text := range []string{"at 0s on reply 40 reset client 1", "at 2s for 1s dnsfail client 1", "at 2s reset client 1", "at 2s on rewatching 1 expire client 1"} {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		p.Faults = append(p.Faults, c)
	}
	require.True(t, fails(p))
	small, _ := shrink.Plan(p, fails, 40)
	require.Len(t, small.Faults, 1)
	require.Equal(t, "at 2s expire client 1", small.Faults[0].String())
}
