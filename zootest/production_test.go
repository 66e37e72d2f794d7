package zootest

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func init() {
	victims = append(victims, testing.InternalTest{Name: "Unfired", F: func(t *testing.T) {
		Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, readRoot, Faults(func(*rand.Rand) []fault.Clause {
			return []fault.Clause{
				{Kind: fault.Kill, Who: fault.Leader(), For: clock.Span(time.Second), On: fault.OnAcquire, Nth: 1},
				{Kind: fault.SlowCPU, Who: fault.Servers(), At: clock.Span(time.Second), For: clock.Span(time.Second), Extra: clock.Span(time.Millisecond)},
			}
		}))
	}})
}

// under runs a program on one client with only these faults, and requires that each fires and has an effect.
func under(t *testing.T, program func(*Process), clauses ...string) *outcome.Outcome {
	t.Helper()
	return underIn(t, World{Clients: 1}, program, clauses...)
}

func underIn(t *testing.T, w World, program func(*Process), clauses ...string) *outcome.Outcome {
	t.Helper()
	return runWith(t, scenario("faults", w.orDefault(), program), clauses...)
}

// runWith runs the first plan of a scenario with these faults alone. Each must have an effect.
func runWith(t *testing.T, s *scenarios.Scenario, clauses ...string) *outcome.Outcome {
	t.Helper()
	p := s.Draw(1)
	p.Faults = nil
	for _, text := range clauses {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		p.Faults = append(p.Faults, c)
	}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
	for _, f := range out.Faults {
		require.Equal(t, 1, f.Fired, f.Clause)
		require.Positive(t, f.Mattered, f.Clause)
	}
	return out
}

func rulesBroken(o *outcome.Outcome) (rules []string) {
	for _, f := range o.Findings() {
		rules = append(rules, f.Rule)
	}
	return rules
}

func sleepUntil(p *Process, at time.Duration) { time.Sleep(at - p.Elapsed()) }

// withSession calls use with a client of its own.
func withSession(p *Process, use func(*zk.Conn)) {
	if conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p)); err == nil {
		defer conn.Close()
		use(conn)
	}
}

func TestMovedServersAnswerOnlyAtTheirNewAddresses(t *testing.T) {
	var before, after []string
	var stale, byName, write error
	out := under(t, func(p *Process) {
		old := p.Servers()[0]
		before, _ = p.LookupHost(p.Context(), "zookeeper")
		sleepUntil(p, 6*time.Second)
		after, _ = p.LookupHost(p.Context(), "zookeeper")
		_, stale = p.Dial("tcp", old, time.Second)
		var c net.Conn
		if c, byName = p.Dial("tcp", "zk1:2181", time.Second); byName == nil {
			c.Close()
		}
		withSession(p, func(c *zk.Conn) { _, write = c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll)) })
	}, "at 2s for 1s move servers")
	require.Equal(t, []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"}, before)
	require.Equal(t, []string{"10.1.1.1", "10.1.1.2", "10.1.1.3"}, after)
	require.ErrorIs(t, stale, syscall.ECONNREFUSED)
	require.NoError(t, errors.Join(byName, write))
	require.Empty(t, rulesBroken(out))
}

func TestAClientThatKeepsOldAddressesNeverRecovers(t *testing.T) {
	require.Contains(t, rulesBroken(under(t, keepsReading, "at 2s for 1s move servers")), "client-recovers")
}

func TestAClientThatKeepsItsZxidNeverRecoversFromDataLoss(t *testing.T) {
	out := under(t, keepsReading, "at 2s for 1s kill servers", "at 6s for 1s redeploy servers")
	require.ElementsMatch(t, []string{"client-recovers", "program-stuck"}, rulesBroken(out), "and no rule of the servers")
}

// keepsReading ends with the first read that works after the faults.
func keepsReading(p *Process) {
	withSession(p, func(c *zk.Conn) {
		for err := error(nil); err != nil || p.Running(); time.Sleep(200 * time.Millisecond) {
			_, _, err = c.Exists("/")
		}
	})
}

func TestDataLossIsNotBlamedOnTheServers(t *testing.T) {
	for clause, want := range map[string][]string{
		"at 5s for 1s redeploy servers":      {"zookeeper"},
		"at 5s for 1s restore servers by 3s": {"early", "zookeeper"},
	} {
		var left []string
		out := under(t, func(p *Process) {
			for _, path := range []string{"/early", "/late"} {
				withSession(p, func(c *zk.Conn) { c.Create(path, nil, 0, zk.WorldACL(zk.PermAll)) })
				sleepUntil(p, 3*time.Second)
			}
			sleepUntil(p, 8*time.Second)
			withSession(p, func(c *zk.Conn) { left, _, _ = c.Children("/") })
		}, clause)
		require.ElementsMatch(t, want, left, clause)
		require.Empty(t, rulesBroken(out), clause)
		require.Equal(t, outcome.Pass, out.Verdict, clause)
	}
}

// holds authenticates, takes a lock, and watches its node until the faults are over.
func holds(p *Process) {
	withSession(p, func(c *zk.Conn) {
		c.AddAuth("digest", []byte("user:password"))
		if _, err := c.Create("/lock", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil {
			return
		}
		p.Acquired(1)
		defer p.Released()
		_, _, gone, _ := c.ExistsW("/lock")
		select {
		case <-gone:
		case <-p.Context().Done():
		}
	})
}

func TestASessionExpiresAtEachMoment(t *testing.T) {
	const reset = "at 2s reset client 1"
	for _, clauses := range [][]string{
		{"at 0s on acquire 1 expire it"}, {"at 0s on watching 1 expire client 1"},
		{reset, "at 2s on authenticating 1 expire client 1"}, {reset, "at 2s on rewatching 1 expire client 1"},
	} {
		out := under(t, holds, clauses...)
		i := slices.IndexFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired })
		require.GreaterOrEqual(t, i, 0, clauses)
		require.Less(t, time.Duration(out.History.Facts[i].At), 4*time.Second, "%v: before the timeout", clauses)
		require.Empty(t, rulesBroken(out), clauses)
	}
}

func TestAConnectionBreaksAfterTheNthRequestOrReply(t *testing.T) {
	for on, want := range map[string]history.Status{"request": history.Unknown, "reply": history.OK} {
		out := under(t, readRoot, "at 0s on "+on+" 3 reset client 1")
		ops := slices.DeleteFunc(slices.Clone(out.History.Ops), func(op history.Op) bool { return op.Client != 1 || op.Kind != history.Wire })
		require.Equal(t, history.OK, ops[1].Status, on)
		require.Equal(t, want, ops[2].Status, on)
		require.Equal(t, history.Handshake, ops[3].Name, on)
	}
}

func TestLookupsFailOrAreSlow(t *testing.T) {
	var failed, timedOut, healthy error
	var took time.Duration
	under(t, func(p *Process) {
		_, failed = p.Dial("tcp", "zk1:2181", time.Second)
		sleepUntil(p, 3*time.Second)
		p.LookupHost(context.Background(), "zk1")
		took = p.Elapsed() - 3*time.Second
		_, timedOut = p.Dial("tcp", "zk1:2181", time.Second)
		sleepUntil(p, 8*time.Second)
		_, healthy = p.LookupHost(context.Background(), "zk1")
	}, "at 0s for 1s dnsfail client 1", "at 2s for 5s dnsslow client 1 by 2s")
	var dns *net.DNSError
	require.ErrorAs(t, failed, &dns)
	require.True(t, dns.IsTemporary)
	require.InDelta(t, 2*time.Second, took, float64(time.Millisecond))
	require.ErrorAs(t, timedOut, &dns)
	require.True(t, dns.IsTimeout)
	require.NoError(t, healthy)
}

func TestOptInFaultsOnlyAddToAPlan(t *testing.T) {
	t.Parallel()
	usual, all := scenario("same", World{}.orDefault(), readRoot), scenario("same", World{Moves: true, DataLoss: true}.orDefault(), readRoot)
	byDefault, optedIn := map[fault.Kind]bool{}, map[fault.Kind]bool{}
	for seed := range uint64(200) {
		require.NoError(t, all.Admit(all.Draw(seed)))
		require.Subset(t, all.Draw(seed).Faults, usual.Draw(seed).Faults)
		for _, c := range usual.Draw(seed).Faults {
			byDefault[c.Kind] = true
		}
		for _, c := range all.Draw(seed).Faults {
			optedIn[c.Kind] = true
		}
	}
	for _, k := range slices.DeleteFunc(slices.Clone(fault.Kinds()), func(i fault.Info) bool { return !i.Kind.IsOptional() }) {
		if k.Kind == fault.QuietEnd || k.Kind == fault.SlowThread || k.Kind == fault.LostReply || k.Kind == fault.Stop || k.Kind.IsGraceful() { // those need a second run, or tier B
			continue
		}
		require.True(t, optedIn[k.Kind], k.Kind)
		require.Equal(t, k.Kind != fault.Move && !k.Kind.LosesData(), byDefault[k.Kind], k.Kind)
	}
}

func TestProductionFaultsFitASmallWorld(t *testing.T) {
	t.Parallel()
	for _, d := range []time.Duration{time.Second, 1500 * time.Millisecond, 3 * time.Second} {
		s := scenario("small", World{Servers: 1, Clients: 1, Duration: d, Moves: true, DataLoss: true}.orDefault(), readRoot)
		for seed := range uint64(200) {
			p := s.Draw(seed)
			require.NoError(t, errors.Join(p.Validate(), s.Admit(p)), d)
		}
	}
}

func TestADefaultHuntSweepsTheFirstRequests(t *testing.T) {
	t.Parallel()
	s := scenario("sweep", World{}.orDefault(), readRoot)
	var drawn []fault.Clause
	for seed := uint64(1); seed <= 200; seed++ {
		drawn = append(drawn, s.Draw(seed).Faults...)
	}
	for _, on := range []string{fault.OnRequest, fault.OnReply, fault.OnCommitted} {
		for i := range 3 * 20 {
			c := fault.Clause{Kind: fault.Reset, Who: fault.Client(1 + i%3), On: on, Nth: 1 + i/3, Pattern: "reset-sweep"}
			require.True(t, slices.Contains(drawn, c), c)
		}
	}
}

func TestWithoutLeavesKindsOut(t *testing.T) {
	t.Parallel()
	h := &goTest{t: t, scenario: scenario("without", World{}.orDefault(), readRoot)}
	Without(fault.Expire, fault.Kill)(h)
	require.NoError(t, h.apply(h.settings))
	for seed := range uint64(50) {
		for _, c := range h.scenario.Draw(seed).Faults {
			require.NotContains(t, []fault.Kind{fault.Expire, fault.Kill}, c.Kind)
		}
	}
}

func TestARollingRestartTakesOneServerDownAtATime(t *testing.T) {
	s := scenario("rolling", World{}.orDefault(), readRoot)
	s.Faults.Max = 0
	var clauses []string
	for seed := uint64(0); len(clauses) == 0; seed++ {
		for _, c := range s.Draw(seed).Faults {
			if c.Kind == fault.Kill {
				clauses = append(clauses, c.String())
			}
		}
	}
	down, restarted := 0, map[int]bool{}
	for _, f := range under(t, readRoot, clauses...).History.Facts {
		switch {
		case f.Kind == history.Stopped:
			require.Zero(t, down)
			down = f.Server
		case f.Kind == history.Started && f.Server == down:
			restarted[down], down = true, 0
		}
	}
	require.Len(t, restarted, 3)
}

func TestForcedExpiryNeedsGuests(t *testing.T) {
	t.Parallel()
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.Expire, Who: fault.Client(1)}}
	require.ErrorContains(t, s.Admit(p), "needs guests as clients")
}

func TestAFaultThatNeverFiredIsReportedWithoutV(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Unfired$", "-test.v=false")
	require.True(t, passed, output)
	require.Contains(t, output, "zootest: warning: Unfired: the fault kill never fired (planned 3 times)")
	require.NotContains(t, output, "slowcpu")
}
