package plots

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

// Zeros and hostile names are drawn, and alike each time.
func TestPlotsOfACampaign(t *testing.T) {
	if testing.Short() {
		t.Skip("draws each plot six times")
	}
	const s = "</text><script>"
	c := &reports.Campaign{
		Faults: map[string]outcome.Totals{s: {}, "kill": {}}, Coverage: reports.Coverage{Phases: []string{s}, Strikes: map[string][]int{s: {417, 2}}},
		Recovery: []reports.Recovery{{Cause: s, Leader: outcome.Spread{0: 1}}},
	}
	for _, f := range []Format{Inline, SVG, PNG} {
		one, err := Campaign(c, f)
		require.NoError(t, err)
		require.Len(t, one, 2)
		other, _ := Campaign(c, f)
		for name, picture := range one {
			require.True(t, bytes.Equal(picture, other[name]), name)
			require.False(t, bytes.Contains(picture, []byte("<script")), name)
			require.Equal(t, f == SVG, bytes.Contains(picture, []byte("<use href")), name)
		}
		require.Equal(t, f != PNG, bytes.Contains(one["faults-by-state"], []byte(">417<")))
	}
	none, err := Campaign(&reports.Campaign{Recovery: []reports.Recovery{{Outages: 2}}}, SVG)
	require.NoError(t, err)
	require.Empty(t, none)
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
