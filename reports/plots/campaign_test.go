package plots

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

// Zeros on logarithmic axes and hostile names are drawn, and alike each time.
func TestPlotsOfACampaign(t *testing.T) {
	if testing.Short() {
		t.Skip("draws each plot six times")
	}
	const s = "</text><script>"
	c := &reports.Campaign{
		Runs: 1, Findings: []reports.Entry{{ID: s, Finding: outcome.Finding{Signature: s}, Shrinking: []reports.ShrinkStep{{}, {}}}},
		Strategies: []reports.Strategy{{Name: s, Failing: reports.Share{Of: 2}, Waits: map[string]*reports.Waits{s: {Runs: outcome.Spread{1: 1}}}}},
		Faults:     map[string]outcome.Totals{s: {}, "kill": {}}, Coverage: reports.Coverage{Phases: []string{s}, Strikes: map[string][]int{s: {417, 2}}},
		Recovery: []reports.Recovery{{Cause: s, Leader: outcome.Spread{0: 1}}}, Costs: []reports.Cost{{}},
	}
	for _, f := range []Format{Inline, SVG, PNG} {
		one, err := Campaign(c, f)
		require.NoError(t, err)
		require.Len(t, one, 6)
		other, _ := Campaign(c, f)
		for name, picture := range one {
			require.True(t, bytes.Equal(picture, other[name]), name)
			require.False(t, bytes.Contains(picture, []byte("<script")), name)
			require.Equal(t, f == SVG, bytes.Contains(picture, []byte("<use href")), name)
		}
		require.Equal(t, f != PNG, bytes.Contains(one["faults-by-state"], []byte(">417<")))
	}
	none, err := Campaign(&reports.Campaign{
		Findings: []reports.Entry{{Shrinking: []reports.ShrinkStep{{}}}}, Recovery: []reports.Recovery{{Outages: 2}},
		Strategies: []reports.Strategy{{Failing: reports.Share{Shown: 1, Of: 1}, Waits: c.Strategies[0].Waits}},
	}, SVG)
	require.NoError(t, err)
	require.Empty(t, none)
}

// One early failure and a long silence do not say that it is always found early.
func TestRunsBehindTheLastFailureCount(t *testing.T) {
	w := &reports.Waits{Runs: outcome.Spread{2: 1}, Last: 2}
	require.Equal(t, []Point{{X: 1}, {X: 2, Y: 50}, {X: 100, Y: 50}}, foundWithin(w, 100))
	require.Equal(t, []Point{{X: 1}, {X: 2, Y: 100}, {X: 3, Y: 100}}, foundWithin(w, 3))
}

func TestTicksAreRoundAndOnTheAxis(t *testing.T) {
	labels := func(all []plot.Tick) (s string) {
		for _, x := range all {
			s += x.Label + ";"
		}
		return s
	}
	require.Equal(t, "0;5;10;15;20;25;", labels(evenTicks(0, 28)))
	require.Equal(t, "0;0.2;0.4;0.6;0.8;1;", labels(evenTicks(0, 1)))
	require.Equal(t, "0.1;0.2;0.5;1;2;", labels(logTicks(0.1, 3)))
	require.Equal(t, "1;;;10;;;100;;", labels(logTicks(1, 400)))
}
