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
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

func stepAt(name string, seconds ...int) caveats.Step {
	step := caveats.Step{Name: name, Writes: true}
	for _, n := range seconds {
		at := clock.Span(time.Duration(n) * time.Second)
		step.Visits = append(step.Visits, caveats.Visit{Client: 2, At: at, From: at / 2, Reply: "exists:/a=ok", ReplyFrom: at / 2, Foreseen: true})
	}
	return step
}

const commonStep, rareStep = "exists:/a=ok;setData:/a", "exists:/a=own;delete:/a"

func systemWithSteps() *System {
	s := testSystem("steps", false)
	s.Thorough, s.Menu.Session = true, 4*time.Second
	s.Seen = &Observation{Steps: []caveats.Step{stepAt(commonStep, 1, 3, 5, 9), stepAt(rareStep, 7)}}
	return s
}

func kindsOfParts(s *System) map[fault.Kind]bool {
	kinds := map[fault.Kind]bool{}
	for seed := range uint64(200) {
		for _, c := range s.DrawAlone(seed, Stops).Faults {
			for _, p := range defaults.StopParts(c) {
				kinds[p.Kind] = true
			}
		}
	}
	return kinds
}

func TestStopsKillAndPauseOnlyOnRequest(t *testing.T) {
	for _, kills := range []bool{false, true} {
		for _, pauses := range []bool{false, true} {
			s := systemWithSteps()
			s.KillsClients, s.PausesClients = kills, pauses
			kinds := kindsOfParts(s)
			assert.True(t, kinds[fault.Expire] && kinds[fault.SlowLink])
			assert.Equal(t, []bool{kills, kills, pauses}, []bool{kinds[fault.Kill], kinds[fault.Restart], kinds[fault.Pause]})
		}
	}
	s := systemWithSteps()
	s.Thorough = false
	assert.False(t, s.Due(1, Stops))
}

func TestEachPartOfAStopKeepsTheLimitsOfItsTest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, seed := systemWithSteps(), rapid.Uint64().Draw(t, "seed")
		s.KillsClients, s.PausesClients = true, true
		excluded := rapid.SampledFrom([]fault.Kind{fault.Expire, fault.Reset, fault.Cut, fault.Restart, fault.SlowLink}).Draw(t, "excluded")
		g := Gate{Excluded: []fault.Kind{excluded}}
		g.Until, g.LongestOutage = clock.Span(drawTime(t, "until", time.Millisecond, s.Usual)), clock.Span(drawTime(t, "outage", time.Millisecond, s.Usual))
		if rapid.Bool().Draw(t, "the pattern knows the gate") {
			s.Gate = g
		}
		passed := g.Pass(seed, s.DrawAlone(seed, Stops).Faults)
		require.Equal(t, passed, g.Pass(seed, passed))
		for _, c := range passed {
			require.NoError(t, c.Validate())
			for _, p := range defaults.StopParts(c) {
				require.NotEqual(t, excluded, p.Kind)
				require.LessOrEqual(t, c.Before+p.At, g.Until, c)
				require.LessOrEqual(t, max(p.For, p.Extra), g.LongestOutage, c)
			}
		}
	})
}

func TestALaterRunRepeatsTheLastUpToItsNewStop(t *testing.T) {
	stopped := func(text string, at time.Duration) Stopped {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		c.Pattern = Stops
		return Stopped{c, clock.Span(at)}
	}
	early := stopped("on replying [create:/a] 1 stop it with reset", 2*time.Second)
	late := stopped("on replying [create:/b] 1 stop it with reset", 8*time.Second)
	const revealed = "exists:/a=missing;create:/a"
	for seed := uint64(1); seed <= 50; seed++ {
		s := systemWithSteps()
		s.Seen = s.Seen.Deeper(seed, Observation{Steps: []caveats.Step{stepAt(revealed, 4)}, Stops: []Stopped{early, late}})
		require.Equal(t, revealed, s.Seen.Revealed[0].Name)
		faults := s.DrawAlone(seed, Stops).Faults
		assert.Equal(t, early.Fault, faults[0])
		assert.NotContains(t, faults, late.Fault)
		assert.Equal(t, fault.Client(2), faults[1].Of)
		assert.Contains(t, []string{revealed, "exists:/a=ok"}, faults[1].Request)
		assert.False(t, slices.ContainsFunc(faults[2:], func(c fault.Clause) bool { return c.At < clock.Span(4*time.Second) }), faults)
	}
}

func TestLaterSeedsHaveASecondChain(t *testing.T) {
	runs := func(seed uint64) (n int) {
		for aim := systemWithSteps().Seen; aim != nil; aim = aim.Deeper(seed, *aim) {
			n++
		}
		return n
	}
	assert.Greater(t, runs(1), 1)
	assert.Greater(t, runs(shortHunt+1), runs(1))
}
