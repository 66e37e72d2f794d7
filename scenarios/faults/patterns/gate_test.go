package patterns

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func drawTime(t *rapid.T, label string, lo, hi time.Duration) time.Duration {
	return time.Duration(rapid.Int64Range(lo.Milliseconds(), hi.Milliseconds()).Draw(t, label)) * time.Millisecond
}

func drawSystem(t *rapid.T) *System {
	s := testSystem("any", rapid.Bool().Draw(t, "cluster"))
	s.Usual, s.Menu.Session = drawTime(t, "duration", time.Second, time.Minute), drawTime(t, "timeout", 100*time.Millisecond, 40*time.Second)
	s.Menu.From, s.Menu.Until = s.Usual/10, s.Usual*4/5
	s.PlanMenu, s.ControlledServers = s.Menu, true
	s.Gate = Gate{Kinds: s.Menu.Kinds, Actions: []fault.Kind{"action.backup", "action.switchover"}}
	return s
}

// If this fails, a default pattern has become harsher. Give it the need thorough, and leave the contract as it is.
func TestDefaultPatternsKeepTheContract(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, first := drawSystem(t), rapid.Uint64Range(1, 1000).Draw(t, "seed")
		contract := &Contract{Usual: s.Usual, Menu: s.Menu}
		for seed := first; seed < first+10; seed++ {
			for _, c := range allFaults(s, seed) {
				require.True(t, contract.covers(c), "%s: %v", c.Pattern, c)
			}
		}
	})
}

func TestTheGateRemovesWhatGoesBeyondTheContract(t *testing.T) {
	s := testSystem("any", false)
	s.Menu.Session = 4 * time.Second
	gate := Gate{Kinds: s.Menu.Kinds, Contract: &Contract{Usual: s.Usual, Menu: s.Menu}}
	for _, x := range []struct {
		pattern, clause string
		passes          bool
	}{
		{"lost-session", "at 10s for 20s cut client 1", true},
		{"lost-session", "at 11s for 1s cut client 1", false},
		{"lost-session", "at 1s for 21s cut client 1", false},
		{"lost-session", "at 1s for 1s kill client 1", false},
		{"lost-session", "at 1s for 1s clockrate server 1 to 150%", false},
		{"long-cut", "at 5s for 3m0s cut client 1", true},
		{"long-cut", "at 5s for 3m1s cut client 1", false},
		{"after-the-load", "at 24s expire client 1", true},
		{"after-the-load", "at 25s expire client 1", false},
		{"kills", "at 1s for 1s kill client 1", true},
		{"", "at 1h0m0s for 1h0m0s cut client 1", true},
	} {
		c, err := fault.Parse(x.clause)
		require.NoError(t, err)
		assert.Equal(t, x.passes, len(gate.Pass(1, Named(x.pattern, []fault.Clause{c}))) == 1, "%s: %s", x.pattern, x.clause)
	}
}

func TestEveryRunKeepsTheLimitsOfItsTest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, first := withRequests(drawSystem(t)), rapid.Uint64Range(1, 1000).Draw(t, "seed")
		s.Thorough = rapid.Bool().Draw(t, "thorough")
		g := &s.Gate
		g.Until, g.LongestOutage = clock.Span(drawTime(t, "until", time.Millisecond, s.Usual)), clock.Span(drawTime(t, "outage", time.Millisecond, 2*time.Minute))
		g.Exposed, g.Excluded = &Hosts{Servers: []int{1, 2, 3}, Clients: []int{2}}, []fault.Kind{rapid.SampledFrom(defaultKinds).Draw(t, "excluded")}
		for seed := first; seed < first+10; seed++ {
			passed := g.Pass(seed, allFaults(s, seed))
			require.Equal(t, passed, g.Pass(seed, passed))
			for _, c := range passed {
				servers, clients := c.Who.Named()
				require.True(t, c.At <= g.Until && (!c.Waits() || 0 < c.Before && c.Before <= g.Until), c)
				require.True(t, c.For <= g.LongestOutage && (!c.Scaled || c.AtMost == g.LongestOutage), c)
				require.NotEqual(t, g.Excluded[0], c.Kind)
				require.False(t, slices.Contains(servers, 4) || slices.Contains(clients, 1), c)
			}
		}
	})
}

func TestTurnsDealOutEveryObservedClass(t *testing.T) {
	for _, classes := range []int{0, 3, 70} {
		s, aimed := testSystem("large", false), map[string]bool{}
		s.Seen = &Observation{Classes: make([]caveats.Summary, classes)}
		for seed := uint64(1); seed <= 300; seed++ {
			for _, c := range s.Draw(seed).Faults {
				if lostReplies.drew(c) {
					aimed[c.Request] = true
				}
			}
		}
		assert.Len(t, aimed, classes)
	}
}
