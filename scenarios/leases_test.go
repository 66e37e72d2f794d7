package scenarios_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// Client A takes a lease at 0.5s and is isolated from 1s to 2s. Client B takes the lock at 1.5s.
func TestTwoHoldersInAClusterAreJudgedByTheirLeases(t *testing.T) {
	for _, c := range []struct {
		ttl, hold time.Duration
		want      string
		class     outcome.Class
	}{
		{ttl: 900 * time.Millisecond, hold: 800 * time.Millisecond},
		{900 * time.Millisecond, 1200 * time.Millisecond, "ME-belief: overlap after lease expiry", outcome.Limitation},
		{2 * time.Second, 1200 * time.Millisecond, "ME-belief: overlap with a live lease", outcome.Bug},
	} {
		holder := scenarios.Role{Name: "holder", Count: 2, Run: func(p *guest.Process) {
			time.Sleep(time.Duration(p.Instance()-1) * time.Second)
			p.Lease(c.ttl)()
			p.Acquired(0)
			time.Sleep(c.hold)
			p.Released()
		}}
		out := runWith(t, scenarios.Cluster(echoService(), time.Second, 4*time.Second, holder), secondTwo(fault.Isolate, fault.Client(1)))
		if c.want == "" {
			require.Empty(t, out.Findings(), "an isolated client that releases in time is no holder")
			continue
		}
		f, found := out.Find(c.want)
		require.True(t, found, "%v", out.Findings())
		require.Equal(t, c.class, f.Class)
	}
}

func TestRulesAboutSessionsDoNotApplyToACluster(t *testing.T) {
	s := echoCluster(echoService())
	set := s.CheckersFor(s.Draw(1))
	require.Nil(t, set.Named("clients"))
	check := set.Named("leaks").Check(runWith(t, s).History)
	require.Equal(t, outcome.Pass, check.Verdict)
	require.Equal(t, map[string]int{"client reconnected": 1}, check.Threats)
}
