package scenarios_test

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// takesTurns has a program that knows so many of the servers, and sleeps for some time after an error.
func takesTurns(known int, backoff time.Duration) *scenarios.Scenario {
	return scenarios.Guests("failover", 3, 1, 4*time.Second, 125*time.Second, func(p *guest.Process, _ []workloads.Op) {
		c, _, _ := zk.Connect(p.Servers()[:known], 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer c.Close()
		for ; p.Running(); time.Sleep(time.Second) {
			p.Acquiring("/lock")
			for {
				c.Delete("/lock", -1)
				if _, err := c.Create("/lock", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
					break
				}
				time.Sleep(backoff)
			}
			p.AcquiredAs("/lock", 0, 0)
			p.Released()
		}
	})
}

func TestALockMustBeGrantedWhileAMinorityIsAway(t *testing.T) {
	awaited := func(p *scenarios.Plan) { p.AwaitProgress = true }
	judged := func(p *scenarios.Plan) { p.AwaitProgress, p.JudgeFailover = true, true }
	for _, outage := range []string{"at 2s for 2m0s kill server 1", "at 5s for 2m0s powerloss server 1", "at 2s for 2m0s isolate server 1"} {
		require.Equal(t, outcome.Pass, runEdited(t, takesTurns(1, time.Second), awaited, outage).Verdict, outage)
		found := runEdited(t, takesTurns(1, time.Second), judged, outage).Findings()
		require.Len(t, found, 1, outage)
		require.Equal(t, "lock-granted", found[0].Rule)
		require.Contains(t, found[0].Message, "only a minority of the servers was away")
	}
	for _, faults := range [][]string{
		{"at 2s for 2m0s kill leader"}, {"at 2s for 2m0s isolate leader"}, {"at 2s for 2m0s pause leader"},
		{"at 2s for 2m0s kill majority"},
		{"at 2s for 2m0s kill server 1", "at 3s for 2m0s kill server 2"},
		{"at 2s for 2m0s kill server 1", "at 3s for 1m55s pause server 2"},
		{"at 2s for 2m0s kill server 1", "at 3s for 2m0s isolate client 1"},
	} {
		out := runEdited(t, takesTurns(3, 10*time.Second), judged, faults...)
		require.Equal(t, outcome.Pass, out.Verdict, "%v: %+v", faults, out.Findings())
	}
}

// A hunt lengthens the plan for such an absence, which gives programs time to back off after it.
func TestALockMustBeGrantedDuringAnAbsenceThatLengthensThePlan(t *testing.T) {
	for known, verdict := range map[int]outcome.Verdict{1: outcome.Fail, 3: outcome.Pass} {
		s := takesTurns(known, time.Second)
		s.Duration = 10 * time.Second
		out := runEdited(t, s, func(p *scenarios.Plan) {
			p.AwaitProgress, p.JudgeFailover, p.FollowSessions, p.Duration = true, true, true, clock.Span(125*time.Second)
		}, "at 2s for 2m0s kill server 1")
		require.Equal(t, verdict, out.Verdict, "%d servers: %+v", known, out.Findings())
	}
}
