package scenarios_test

import (
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// withSessions is a world that expects sessions of 4s. Each client asks for one of these timeouts.
func withSessions(use func(*guest.Process, *zk.Conn), timeouts ...time.Duration) *scenarios.Scenario {
	return scenarios.Guests("sessions", 3, len(timeouts), 4*time.Second, 10*time.Second, func(p *guest.Process, _ []workloads.Op) {
		c, _, err := zk.Connect(p.Servers(), timeouts[p.Index()-1], zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			panic(err)
		}
		defer c.Close()
		use(p, c)
	})
}

func keepAsking(p *guest.Process, c *zk.Conn) {
	for ; p.Running(); time.Sleep(time.Second) {
		c.Exists("/")
	}
}

func runClause(t *testing.T, s *scenarios.Scenario, text string) (lasted time.Duration, out *outcome.Outcome) {
	t.Helper()
	c, err := fault.Parse(text)
	require.NoError(t, err)
	require.Equal(t, text, c.String())
	out = runWith(t, s, c)
	require.Equal(t, outcome.Pass, out.Verdict, "%+v", out.Checks)
	span := out.History.FaultSpans()[0]
	return span.End().Sub(span.On.At), out
}

func TestScaledFaultsFollowTheSessionOfTheirClient(t *testing.T) {
	s := withSessions(keepAsking, time.Minute, 2*time.Second) // the servers grant at most 40s
	for _, c := range []struct {
		clause  string
		lasts   time.Duration
		expires bool
	}{
		{"at 2s for 6s cut client 1", 6 * time.Second, false},
		{"at 2s for 6s scaled cut client 1", 60 * time.Second, true},
		{"at 2s for 6s scaled cut client 2", 3 * time.Second, true},
		{"at 8s for 6s scaled cut client 1", 20 * time.Second, false}, // the duration cuts off two thirds
	} {
		lasted, out := runClause(t, s, c.clause)
		require.InDelta(t, c.lasts, lasted, 1e3, c.clause)
		require.Equal(t, c.expires, slices.ContainsFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired }), c.clause)
	}
}

func TestScaledFaultsFollowLeases(t *testing.T) {
	s := scenarios.Cluster(echoService(), time.Second, 4*time.Second, scenarios.Role{Name: "caller", Count: 1, Run: func(p *guest.Process) {
		p.Lease(7 * time.Second)()
		p.Lease(time.Hour)()
		echoClient(p)
	}})
	lasted, _ := runClause(t, s, "at 1s for 1.5s scaled isolate leader")
	require.Equal(t, 10500*time.Millisecond, lasted)
}

func TestTheSettleTimeFollowsSessionsOnlyInNewPlans(t *testing.T) {
	s := withSessions(keepAsking, 10*time.Second)
	length := func(follows bool) time.Duration {
		p := s.Draw(1)
		require.True(t, p.FollowSessions)
		p.Faults, p.FollowSessions = nil, follows
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		return time.Duration(out.VirtualNS)
	}
	require.InDelta(t, 12*time.Second, length(true)-length(false), float64(time.Second))
}

func TestAWorldWithGuestsReapsContainers(t *testing.T) {
	left := true
	s := withSessions(func(p *guest.Process, c *zk.Conn) {
		open := zk.WorldACL(zk.PermAll)
		c.CreateContainer("/dir", nil, zk.FlagContainer, open)
		c.Create("/dir/child", nil, 0, open)
		if c.Delete("/dir/child", -1) == nil {
			time.Sleep(6 * time.Second)
			left, _, _ = c.Exists("/dir")
		}
	}, 4*time.Second)
	require.Equal(t, outcome.Pass, runWith(t, s).Verdict)
	require.False(t, left)
}
