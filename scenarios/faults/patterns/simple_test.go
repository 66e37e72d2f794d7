package patterns

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// systemWithHolders has programs that write only in their set-up.
func systemWithHolders() *System {
	s := systemWithSteps()
	s.Seen.Steps = append(s.Seen.Steps, stepAt("idle;create:/a", 0))
	s.Seen.Holders, s.Seen.Classes = true, []caveats.Summary{{Name: "create:/a", Writes: true, LastWrite: 1}}
	s.PausesClients, s.Story = true, []fault.Clause{{Kind: fault.Pause, Pattern: clientPauses.Name}}
	return s
}

func TestSimpleRunsAndStopsKeepToTheEarliestStart(t *testing.T) {
	beginEarly := func(s *System, pattern string) (early bool) {
		for seed := range uint64(32) {
			isEarly := func(c fault.Clause) bool { return c.At < clock.Span(s.Menu.From) }
			early = early || slices.ContainsFunc(s.DrawAlone(seed+1, pattern).Faults, isEarly)
		}
		return early
	}
	s := systemWithHolders()
	for _, pattern := range []string{Simple, Stops} {
		s.Menu.From = s.Usual / 20
		require.True(t, beginEarly(s, pattern), "%s reaches the set-up by default", pattern)
		s.Menu.From = s.Usual / 3
		require.False(t, beginEarly(s, pattern), pattern)
	}
	s.Menu.From, s.Defaults, s.Gate.Listed = s.Usual/20, false, true
	require.False(t, beginEarly(s, Simple), "with a list of kinds")
}

func TestASimplePauseGrowsWithTheSessionOnlyIfThorough(t *testing.T) {
	const seedOfPause = 5
	s := systemWithHolders()
	s.Menu.Session = time.Second
	for _, s.Thorough = range []bool{false, true} {
		faults := s.DrawAlone(seedOfPause, Simple).Faults
		require.Len(t, faults, 1)
		require.Equal(t, s.Thorough, faults[0].Scaled)
		require.LessOrEqual(t, faults[0].For, clock.Span(2*time.Second))
	}
}
