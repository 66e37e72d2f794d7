package zootest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestVariablesDrawThePlansOfTheFieldsAndOptions(t *testing.T) {
	draw := func(w World, variables string, options ...Option) (plans []string) {
		b, err := w.blueprint(t, readRoot, options, false)
		require.NoError(t, err)
		h, err := b.configured(t, settings.Request{Entries: settings.FromVariables(strings.Fields(variables))})
		require.NoError(t, err)
		for seed := range uint64(40) {
			plans = append(plans, string(h.scenario.Draw(seed+1).Compact()))
		}
		return plans
	}
	typed := draw(World{Servers: 5, Duration: time.Minute, Moves: true}, "", Without(fault.Expire), LongestOutage(time.Second))
	require.Equal(t, typed, draw(World{Duration: time.Second},
		"ZOOBREAK_ENSEMBLE=5 ZOOBREAK_DURATION=60s ZOOBREAK_WITH=moves ZOOBREAK_WITHOUT=expire ZOOBREAK_LONGEST_OUTAGE=1s"))
	require.NotEqual(t, typed, draw(World{}, ""))
}

func TestAPlanKeepsTheSettingsOfItsFlags(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	_, output := victim(t, dir, "^Broken$", "-zoobreak.strict", "-zoobreak.shrink=0", "-zoobreak.time-limit=1m")
	require.Contains(t, output, "-zoobreak.time-limit is ignored")
	require.Contains(t, output, "-zoobreak.strict=true", "the printed command has it")
	r, err := hunt.LoadRepro(files(t, filepath.Join(dir, kept, "*.json"))[0])
	require.NoError(t, err)
	require.Equal(t, "true", r.Settings["strict"])

	passed, output := victim(t, dir, "^Broken$", "-zoobreak.seeds=0")
	require.False(t, passed, output)
	_, output = victim(t, t.TempDir(), "^Broken$", "-zoobreak.seeds=0")
	require.Contains(t, output, "no saved plans to run, and no seeds")
}
