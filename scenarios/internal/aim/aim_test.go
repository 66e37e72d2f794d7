package aim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const second = clock.Span(time.Second)

func world(each int) aim.World {
	w := aim.World{Servers: 3, Clients: 2, From: time.Second, Until: 8 * time.Second, GuestServers: true, Counts: aim.Counts{}}
	for _, t := range aim.Triggers(3, true, true) {
		w.Counts[t] = each
	}
	return w
}

var drawn = []fault.Clause{
	{Kind: fault.Expire, Who: fault.It(), On: fault.OnAcquire, Nth: 1},
	{Kind: fault.Kill, Who: fault.Leader(), At: second, For: second},
	{Kind: fault.Reset, Who: fault.Between(fault.End{Kind: "leader"}, fault.End{Kind: "follower"}), At: 2 * second},
	{Kind: fault.Pause, Who: fault.It(), On: fault.OnEstablished, Nth: 1, At: 3 * second, For: second},
	{Kind: fault.PowerLoss, Who: fault.It(), On: fault.OnDiskCall, Of: fault.Server(1), Nth: 7, At: 4 * second, For: second},
	{Kind: fault.Stall, Stage: fault.Goroutine, Who: fault.It(), On: fault.OnSyncPoint, Of: fault.Leader(), Nth: 2, At: 5 * second, For: second},
}

func TestFaultsThatCanFireAreUnchanged(t *testing.T) {
	require.Equal(t, drawn, world(100).Aim(drawn, 1))
	unknown := world(0)
	unknown.Counts = nil
	require.Equal(t, drawn, unknown.Aim(drawn, 1))
}

func TestNoFaultWaitsForWhatNeverHappens(t *testing.T) {
	w := world(0)
	require.True(t, w.DependsOnPrograms(drawn))
	for seed := range uint64(20) {
		aimed := w.Aim(drawn, seed)
		require.Len(t, aimed, len(drawn)-1, "a stall of a thread needs its crash point")
		require.False(t, w.DependsOnPrograms(aimed), "%v", aimed)
		for _, c := range aimed {
			require.NoError(t, c.Validate())
			require.GreaterOrEqual(t, c.At, second)
		}
	}
}

func TestACrashPointMovesToAServerThatReachesIt(t *testing.T) {
	w := world(0)
	w.Counts[aim.Trigger{Event: fault.OnDiskCall, Server: 3}] = 4
	c := w.Aim(drawn[4:5], 1)[0]
	require.Equal(t, fault.Server(3), c.Of)
	require.Equal(t, 3, c.Nth)
}

func TestALeaderThatAPatternMayDeclareStaysATarget(t *testing.T) {
	w := world(0)
	w.MayLead = true
	require.Equal(t, drawn[1:4], w.Aim(drawn[1:4], 1))
}

func TestAnEpisodeKeepsItsPartsWithoutALeader(t *testing.T) {
	w := world(9)
	w.Timeout, w.Counts[aim.Trigger{Event: fault.OnEstablished}] = time.Second, 0
	episode := []fault.Clause{
		{Kind: fault.Kill, Who: fault.Follower(), At: second, For: second},
		{Kind: fault.Pause, Who: fault.Follower(), At: second, For: second},
		{Kind: fault.Kill, Who: fault.Leader(), At: second, For: second},
		{Kind: fault.Kill, Who: fault.It(), On: fault.OnNetWrite, Of: fault.NewLeader(), Nth: 2, At: second, For: second},
	}
	for seed := range uint64(20) {
		aimed := w.Aim(episode, seed)
		require.ElementsMatch(t, []int{1, 2, 3}, []int{aimed[0].Who.Index, aimed[1].Who.Index, aimed[2].Who.Index})
		require.Equal(t, "at 2s on netwrite 2 for 1s kill it", aimed[3].String())
	}
}
