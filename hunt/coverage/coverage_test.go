package coverage_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/scenarios"
)

func states(t *testing.T, p *scenarios.Plan) []coverage.State {
	t.Helper()
	out, _ := scenarios.Run(scenarios.Servers(), p, scenarios.Options{History: true})
	return coverage.Of(out.History)
}

// A run comes to each state once, in order; what a fault does brings it to others than a calm one; and the
// longer one hunts, the less is new.
func TestStatesOfRuns(t *testing.T) {
	s := scenarios.Servers()
	seen, news := map[uint64]bool{}, []int{0, 0}
	for seed := uint64(1); seed <= 24; seed++ {
		last := coverage.State{}
		for _, x := range states(t, s.Draw(seed)) {
			require.GreaterOrEqual(t, x.At, last.At)
			last = x
			if !seen[x.ID] {
				seen[x.ID] = true
				news[(seed-1)/12]++
			}
		}
	}
	require.Greater(t, news[0], 2*news[1])
	require.Positive(t, news[1])
	calm := s.Draw(1)
	calm.Faults = nil
	require.Less(t, len(states(t, calm)), len(seen)/4)
}

// Which server is which makes no difference; what each of them has, does.
func TestServersAreAlike(t *testing.T) {
	of := func(facts ...history.Fact) uint64 {
		all := coverage.Of(&history.Log{Facts: facts})
		return all[len(all)-1].ID
	}
	one := of(history.Fact{Server: 1, Kind: history.Started}, history.Fact{Server: 2, Kind: history.Started}, history.Fact{Server: 2, Kind: history.Logged, Zxid: 5})
	other := of(history.Fact{Server: 2, Kind: history.Started}, history.Fact{Server: 1, Kind: history.Started}, history.Fact{Server: 1, Kind: history.Logged, Zxid: 7})
	both := of(history.Fact{Server: 1, Kind: history.Started}, history.Fact{Server: 2, Kind: history.Started},
		history.Fact{Server: 1, Kind: history.Logged, Zxid: 5}, history.Fact{Server: 2, Kind: history.Logged, Zxid: 5})
	require.Equal(t, one, other)
	require.NotEqual(t, one, both)
}

// A server that says why it looks is not taken for one that is down.
func TestARoleIsKnownWhateverItsReason(t *testing.T) {
	of := func(note string) []coverage.State {
		return coverage.Of(&history.Log{Facts: []history.Fact{{Server: 1, Kind: history.Role, Note: note}}})
	}
	require.Equal(t, of("looking"), of("looking: lost its leader"))
	require.Equal(t, of("following"), of("observing"))
	require.NotEqual(t, of("looking"), of("following"))
}
