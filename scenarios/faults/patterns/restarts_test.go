package patterns

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestAQuietRestartKillsEachClientWhileItRuns(t *testing.T) {
	const early = clock.Span(700 * time.Millisecond)
	s := testSystem("quiet", false)
	s.Seen = &Observation{Lives: []Life{{}, {End: early}, {}}}
	faults := s.DrawObserving(1, QuietRestart).Faults
	require.Len(t, faults, s.Clients)
	for i, c := range faults {
		assert.True(t, KillsClient(c) && c.Who == fault.Client(i+1), c)
		assert.Equal(t, i == 1, c.At < early, c)
	}
}

func TestARequestOfARestartedClientIsDelayedAcrossTheEndOfItsSession(t *testing.T) {
	const session = clock.Span(30 * time.Second)
	s := testSystem("late", false)
	s.Thorough, s.Seen = true, &Observation{Lives: []Life{{Session: session}}}
	require.False(t, s.Due(1, RestartBeforeExpiry), "it needs kills")
	s.KillsClients = true
	delayed := map[int]bool{}
	for seed := uint64(1); seed <= 8; seed++ {
		drawn := s.DrawAlone(seed, RestartBeforeExpiry)
		kill, stop := drawn.Faults[0], drawn.Faults[1]
		require.NoError(t, stop.Validate())
		assert.Less(t, kill.For, session*2/3, "the old session lives at the restart")
		assert.Less(t, stop.For, session*2/3, "the new connection survives the delay")
		assert.Greater(t, kill.For+stop.For, session)
		assert.Greater(t, drawn.Duration, kill.At+kill.For+stop.For)
		delayed[stop.Nth] = true
	}
	assert.Len(t, delayed, 8)
}
