package scenarios_test

import (
	"context"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// runEdited runs a plan that has only the given faults.
func runEdited(t *testing.T, s *scenarios.Scenario, edit func(*scenarios.Plan), clauses ...string) *outcome.Outcome {
	t.Helper()
	p := s.Draw(1)
	p.Duration, p.Faults, p.Knobs.TCPBackoff = clock.Span(s.Duration), nil, false
	for _, text := range clauses {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		require.Equal(t, text, c.String())
		p.Faults = append(p.Faults, c)
	}
	edit(p)
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
	return out
}

func unedited(*scenarios.Plan) {}

func grantedTo(out *outcome.Outcome, client int) time.Duration {
	for _, op := range out.History.Ops {
		if op.Client == client && op.Name == history.Handshake && op.Detail != nil {
			return time.Duration(op.Detail.TimeoutMillis) * time.Millisecond
		}
	}
	return 0
}

func warningSubjects(out *outcome.Outcome, kind history.WarningKind) (all []string) {
	for _, w := range out.Warnings {
		if w.Kind == kind {
			all = append(all, w.Subject)
		}
	}
	slices.Sort(all)
	return all
}

func TestTheLimitsOfSessions(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		edit     func(*scenarios.Plan)
		granted  [2]time.Duration
		warnings []string
	}{
		"new":    {unedited, [2]time.Duration{40 * s, 2 * s}, []string{"40s for 1m0s"}},
		"stored": {func(p *scenarios.Plan) { p.Engine = 10 }, [2]time.Duration{10 * s, 2 * s}, []string{"10s for 1m0s"}},
		"stored with a knob": {
			func(p *scenarios.Plan) { p.Engine, p.Knobs.MaxSession = 10, clock.Span(30*s) }, [2]time.Duration{10 * s, 2 * s}, []string{"10s for 1m0s"},
		},
		"written by hand": {
			func(p *scenarios.Plan) { p.Engine, p.Knobs = 10, scenarios.Knobs{MaxSession: clock.Span(60 * s)} }, [2]time.Duration{60 * s, 2 * s}, nil,
		},
		"both": {
			func(p *scenarios.Plan) { p.Knobs.MinSession, p.Knobs.MaxSession = clock.Span(6*s), clock.Span(90*s) }, [2]time.Duration{60 * s, 6 * s}, []string{"6s for 2s"},
		},
	} {
		out := runEdited(t, withSessions(keepAsking, time.Minute, 2*s), c.edit)
		require.Equal(t, outcome.Pass, out.Verdict, name)
		require.Equal(t, c.granted, [2]time.Duration{grantedTo(out, 1), grantedTo(out, 2)}, name)
		require.Equal(t, c.warnings, warningSubjects(out, "stock-server-differs"), name)
	}
}

func TestTheLimitsOfATestHoldInItsSavedPlans(t *testing.T) {
	s := withSessions(keepAsking, time.Minute)
	require.ErrorContains(t, scenarios.LimitSessions(s, 9*time.Second, 5*time.Second), "is longer than the longest")
	require.ErrorContains(t, scenarios.LimitSessions(s, 0, time.Millisecond), "is not 1s to")
	require.NoError(t, scenarios.LimitSessions(s, 0, 20*time.Second))
	require.Equal(t, clock.Span(20*time.Second), s.Draw(1).Knobs.MaxSession)
	require.Equal(t, 20*time.Second, grantedTo(runEdited(t, s, func(p *scenarios.Plan) { p.Knobs.MaxSession = 0 }), 1))

	older := runEdited(t, s, func(p *scenarios.Plan) { p.Engine, p.Knobs.MaxSession = 10, 0 })
	require.Equal(t, 10*time.Second, grantedTo(older, 1))
	require.Equal(t, []string{"limits of sessions"}, warningSubjects(older, "setting-ignored"))
}

func TestScaledFaultsFollowASessionOfMinutes(t *testing.T) {
	s := withSessions(keepAsking, 4*time.Minute)
	out := runEdited(t, s, func(p *scenarios.Plan) { p.Knobs.MaxSession = clock.Span(time.Hour) }, "at 2s for 6s scaled cut client 1")
	require.Equal(t, clock.Span(6*time.Minute), out.History.FaultSpans()[0].On.Fault.For)
}

func TestGuestsGetLocalSessions(t *testing.T) {
	var refused error
	s := withSessions(func(p *guest.Process, c *zk.Conn) {
		_, refused = c.Create("/mine", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
		keepAsking(p, c)
	}, 4*time.Second)
	for _, upgrade := range []bool{false, true} {
		out := runEdited(t, s, func(p *scenarios.Plan) { p.Modes = scenarios.Modes{LocalSessions: true, UpgradeSessions: upgrade} }, "at 2s for 6s cut client 1")
		require.Equal(t, outcome.Pass, out.Verdict, "%+v", out.Findings())
		require.Empty(t, warningSubjects(out, "setting-ignored"))
		require.Equal(t, upgrade, refused == nil, refused)
	}
}

func TestASettingWithoutEffectGetsAWarning(t *testing.T) {
	edit := func(p *scenarios.Plan) { p.Knobs.MaxFrame, p.Modes.Identities = 4096, true }
	require.Equal(t, []string{"modes.identities"}, warningSubjects(runEdited(t, withSessions(keepAsking, 4*time.Second), edit), "setting-ignored"))
	cluster := scenarios.Cluster(echoService(), time.Second, 4*time.Second, scenarios.Role{Name: "caller", Count: 1, Run: echoClient})
	require.Equal(t, []string{"knobs.max_frame", "modes.identities"}, warningSubjects(runEdited(t, cluster, edit), "setting-ignored"))
}

func TestBuiltInScenariosDrawOnlySettingsThatWork(t *testing.T) {
	for _, s := range library.All() {
		for seed := range uint64(16) {
			require.Empty(t, scenarios.IgnoredSettings(s, s.Draw(seed+1)), "%s, seed %d", s.Name, seed+1)
		}
	}
}

func TestWhatAStockServerRefusesGetsAWarningOnRequest(t *testing.T) {
	s := withSessions(func(p *guest.Process, c *zk.Conn) {
		c.CreateTTL("/ttl", nil, zk.FlagTTL, zk.WorldACL(zk.PermAll), time.Second)
		for _, word := range []string{"srvr", "ruok"} {
			if conn, err := p.Dial("tcp", p.Servers()[0], time.Second); err == nil {
				conn.Write([]byte(word))
				conn.Close()
			}
		}
		for range 61 {
			another, _, _ := zk.Connect(p.Servers()[:1], 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			defer another.Close()
		}
		time.Sleep(time.Second)
	}, 2*time.Second)
	stock := func(p *scenarios.Plan) { p.Knobs.StockWarnings = true }
	want := []string{"4lw.commands.whitelist=ruok", "extendedTypesEnabled", "maxClientCnxns", "minSessionTimeout"}
	require.Equal(t, want, warningSubjects(runEdited(t, s, stock), "stock-server-differs"))
	require.Empty(t, runEdited(t, s, unedited).Warnings)
	require.Empty(t, runEdited(t, withSessions(keepAsking, 4*time.Second), stock).Warnings)
}

func TestTheLookupThatTriggersAFaultFails(t *testing.T) {
	var failed []bool
	s := withSessions(func(p *guest.Process, c *zk.Conn) {
		c.Exists("/")
		for range 3 {
			time.Sleep(2 * time.Second)
			_, err := p.LookupHost(context.Background(), "zk1")
			failed = append(failed, err != nil)
		}
	}, 4*time.Second)
	runEdited(t, s, unedited, "at 3s on lookup 1 for 1s dnsfail it")
	require.Equal(t, []bool{false, true, false}, failed)
}

func TestOneEndOfAConnectionNeverLearnsOfAReset(t *testing.T) {
	for clause, learns := range map[string]bool{"at 1s reset client 1 side dialer": true, "at 1s reset client 1 side acceptor": false} {
		var at time.Duration
		s := scenarios.Cluster(echoService(), time.Second, 4*time.Second, scenarios.Role{Name: "reader", Count: 1, Run: func(p *guest.Process) {
			conn, err := p.Dial("tcp", "echo1:7000", time.Second)
			require.NoError(t, err)
			defer conn.Close()
			conn.SetReadDeadline(time.Now().Add(8 * time.Second))
			conn.Read(make([]byte, 1))
			at = p.Elapsed()
		}})
		runEdited(t, s, unedited, clause)
		require.Equal(t, learns, at < 8*time.Second, clause)
	}
}

// writesWithin states a deadline for each of its writes, and knows so many of the servers.
func writesWithin(known int) *scenarios.Scenario {
	return scenarios.Guests("failover", 3, 1, 4*time.Second, 80*time.Second, func(p *guest.Process, _ []workloads.Op) {
		c, _, _ := zk.Connect(p.Servers()[:known], 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer c.Close()
		for i := 0; p.Running(); time.Sleep(time.Second) {
			p.Within("written", strconv.Itoa(i), 2*time.Second)
			if _, err := c.Set("/", nil, -1); err == nil {
				p.Happened("written", strconv.Itoa(i))
				i++
			}
		}
	})
}

func TestDeadlinesAreJudgedWhileAMinorityIsAway(t *testing.T) {
	judged := func(p *scenarios.Plan) { p.JudgeFailover = true }
	for _, kind := range []string{"kill", "powerloss"} {
		outage := "at 2s for 1m10s " + kind + " server 1"
		require.Equal(t, outcome.Pass, runEdited(t, writesWithin(1), unedited, outage).Verdict, kind)
		found := runEdited(t, writesWithin(1), judged, outage).Findings()
		require.Len(t, found, 1, kind)
		require.Equal(t, "within", found[0].Rule)
	}
	for _, outages := range [][]string{
		{"at 2s for 1m10s kill leader"}, {"at 2s for 1m10s powerloss server 1"}, {"at 2s for 1m10s isolate leader"},
		{"at 2s for 1m10s pause server 1"}, {"at 2s for 1m10s pause server 2"}, {"at 2s for 1m10s pause server 3"},
		{"at 2s for 1m10s kill server 1", "at 20s for 30s pause server 2"}, {"at 2s for 1m10s kill majority"},
	} {
		out := runEdited(t, writesWithin(3), judged, outages...)
		require.Equal(t, outcome.Pass, out.Verdict, "%v: %+v", outages, out.Findings())
	}
}

func TestNoTimeoutIsAssumedForASessionWhoseHandshakeIsLost(t *testing.T) {
	loseReply := func(p *scenarios.Plan) {
		p.Faults = []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1), On: "receiving", Nth: 1}}
	}
	for _, session := range []time.Duration{time.Second, 3 * time.Second} {
		out := runEdited(t, withSessions(keepAsking, session), loseReply)
		require.True(t, slices.ContainsFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired }))
		require.Empty(t, out.Findings())
	}
}
