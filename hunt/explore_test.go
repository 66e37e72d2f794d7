package hunt_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// A hunt by a strategy that learns is the same on any number of workers, and shrinks the plans that it was
// made to run, which no seed draws.
func TestAStrategyHuntsAlikeOnAnyNumberOfWorkers(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	slowtest.Mark(t)
	want := ""
	for _, workers := range []int{1, 3} {
		cfg := losing(t, workers)
		cfg.Strategy, cfg.From, cfg.To, cfg.Shrink = search.Crashes, 1, 60, 10
		made := 0
		cfg.Listen.Run = func(o *outcome.Outcome) {
			if strings.HasSuffix(o.Seed, "+crashes") {
				made++
			}
		}
		summary, found, err := hunt.Hunt(t.Context(), cfg)
		require.NoError(t, err)
		require.Equal(t, 60, summary.Runs)
		require.Greater(t, made, 20)
		require.NotEmpty(t, found)
		for _, f := range found {
			require.Equal(t, f.Of, f.Reproduced)
		}
		got := result(t, summary, found)
		if want == "" {
			want = got
		}
		require.Equal(t, want, got, "%d workers", workers)
	}
}

// The shards of such a hunt explore for themselves; together they have every number once, and can be merged.
func TestShardsOfAStrategyMakeOneCampaign(t *testing.T) {
	var all *hunt.Result
	for i := range uint64(2) {
		cfg := hunt.Config{Scenarios: only(servers()), From: 1, To: 9, Strategy: search.Guided, Shard: hunt.Shard{Index: i + 1, Of: 2}, Pool: newPool(t, 2)}
		r := hunt.Begin(cfg, "v1", "abc")
		cfg.Listen.Record = r.Add
		_, _, err := hunt.Hunt(t.Context(), cfg)
		require.NoError(t, err)
		require.Len(t, r.Runs, 5-int(i))
		if all == nil {
			all = r
			require.EqualValues(t, 4, all.Summary().Missing)
			continue
		}
		all = mustMerge(t, all, r)
	}
	require.Zero(t, all.Summary().Missing)
	for i, x := range all.Runs {
		require.EqualValues(t, i+1, x.Seed.Root)
	}
	other := *all
	other.Program.Strategy = ""
	_, err := hunt.Merge(all, &other)
	require.ErrorContains(t, err, "the strategy differs")
}

func TestAStrategyHuntsForATime(t *testing.T) {
	cfg := hunt.Config{Scenarios: only(servers()), From: 1, For: 50 * time.Millisecond, Strategy: search.Uniform, Pool: newPool(t, 1)}
	summary, _, err := hunt.Hunt(t.Context(), cfg)
	require.NoError(t, err)
	require.Positive(t, summary.Runs)
	require.Less(t, summary.Runs, 1000)
}
