package patterns

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	triggers "github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func killsAndPausesOf(drawn Drawn) []fault.Clause {
	return slices.DeleteFunc(drawn.Faults, func(c fault.Clause) bool { return !isKillOrPause(c) })
}

func TestAThoroughSeedMovesTheKillsThatLackTheirEvent(t *testing.T) {
	timed := fault.Clause{Kind: fault.Restart, Who: fault.Client(1), At: clock.Span(time.Second), Pattern: "kills"}
	atLock, atRead := timed, timed
	atLock.On, atLock.Nth, atRead.On, atRead.Nth = fault.OnAcquire, 1, fault.OnRead, 1
	s := testSystem("db", false)
	s.SetStory([]fault.Clause{timed, atLock, atRead})
	s.Seen = &Observation{Activity: &triggers.Activity{Occasions: []triggers.Occasion{{Event: fault.OnAcquire}}}}
	assert.Equal(t, s.Story, killsAndPausesOf(s.Draw(1)))
	assert.False(t, s.Due(1, killsAndPauses.Name))

	s.Thorough = true
	for seed := uint64(1); seed <= 4; seed++ {
		further := s.DrawAlone(seed, killsAndPauses.Name)
		assert.Equal(t, seed%2 == 1, len(further.Faults) == 1, "every second one has no other faults")
		assert.Equal(t, []fault.Clause{atRead}, killsAndPausesOf(further))
		assert.Equal(t, []fault.Clause{timed, atLock}, killsAndPausesOf(s.Draw(seed)))
	}

	s.PausesClients = true
	holder := s.DrawAlone(1, killsAndPauses.Name).Faults[1]
	assert.True(t, holder.Kind == fault.Pause && holder.On == fault.OnAcquire && holder.For > clock.Span(s.Menu.Session), holder)
}

func TestAStoredFaultOfAMergedPatternPassesTheGate(t *testing.T) {
	stored := []fault.Clause{{Kind: fault.Pause, Who: fault.It(), On: fault.OnAcquire, Nth: 1, For: clock.Span(time.Minute), Pattern: "paused-holder"}}
	assert.Equal(t, stored, Gate{}.Pass(1, stored))
}
