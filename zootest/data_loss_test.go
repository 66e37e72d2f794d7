package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

// takeTurnsInNewSessions uses a session for each turn, and so gets over a loss of data. In some interval it ignores the lock.
func takeTurnsInNewSessions(trespassFrom, trespassUntil time.Duration) func(*Process) {
	return func(p *Process) {
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			withSession(p, func(conn *zk.Conn) {
				defer time.AfterFunc(3*time.Second, conn.Close).Stop()
				began := p.Elapsed()
				_, err := conn.Create("/lock", nil, zk.FlagEphemeral, anybody)
				if (err == nil || trespassFrom < began && began < trespassUntil) && p.Elapsed()-began < time.Second {
					p.Acquired(0)
					time.Sleep(1500 * time.Millisecond)
					p.Released()
				}
			})
		}
	}
}

func TestDataLossExcusesOnlyTheOverlapsOfItsOwnTime(t *testing.T) {
	run := func(from, until time.Duration) *outcome.Outcome {
		return underIn(t, World{Clients: 3, Duration: 30 * time.Second}, takeTurnsInNewSessions(from, until), "at 8s for 10ms redeploy servers")
	}
	require.Empty(t, rulesBroken(run(0, 0)))
	require.Contains(t, rulesBroken(run(time.Second, 2*time.Second)), "ME-belief")
	require.Contains(t, rulesBroken(run(20*time.Second, 21*time.Second)), "ME-belief")
}

func TestACorrectLockHasNoBugUnderDataLoss(t *testing.T) {
	s := scenario("turns", World{DataLoss: true}.orDefault(), takeTurnsInNewSessions(0, 0))
	for seed := range uint64(slowtest.Sample(4, 12)) {
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{})
		for _, f := range out.Findings() {
			require.Equal(t, outcome.Limitation, f.Class, "seed %d: %s", seed, f.Message)
		}
	}
}
