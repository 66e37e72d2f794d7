package hunt_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

// blind is a scenario whose judges see nothing, whatever is wrong.
func blind() *scenarios.Scenario {
	s := servers()
	s.Name, s.Checkers = "blind", []checkers.Checker{checkers.Phantom()}
	return s
}

// sighted is servers with all its judges.
func sighted() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Name = "sighted"
	return s
}

// Each campaign plants a bug and sees whether it is noticed; if not, it is invalid, and it says where it plants none.
func TestACampaignHasACanary(t *testing.T) {
	slowtest.Mark(t)
	only := func(s *scenarios.Scenario) hunt.Config {
		return hunt.Config{Scenarios: []*scenarios.Scenario{s}, From: 1, To: 3, Canary: 4, Pool: newPool(t, 2)}
	}
	unseen := only(blind())
	single := only(sighted())
	single.To = 1
	wanted := only(sighted())
	wanted.Wanted = "something"
	for name, c := range map[string]struct {
		cfg    hunt.Config
		says   string
		missed bool
	}{
		"noticed":           {only(sighted()), "ack-before-sync, planted in sighted, violated committed-log-durability", false},
		"not noticed":       {unseen, "ack-before-sync, planted in blind, was detected in none of 4 runs: the hunt is invalid", true},
		"a single seed":     {single, "none: the hunt has only one seed", false},
		"without one":       {only(idle()), "none: no service of these scenarios names a bug that shows in every run", false},
		"time stands still": {only(hanger()), "none: virtual time does not advance without it", false},
	} {
		t.Run(name, func(t *testing.T) {
			if name == "time stands still" {
				c.cfg.Pool.Patience = 200 * time.Millisecond
			}
			summary, _, err := hunt.Hunt(t.Context(), c.cfg)
			require.NoError(t, err)
			require.Equal(t, c.says, summary.Canary.String())
			require.Equal(t, c.missed, summary.Canary.Missed())
			require.LessOrEqual(t, summary.Runs, 3, "its runs are not those of the campaign")
		})
	}
	summary, _, err := hunt.Hunt(t.Context(), wanted)
	require.NoError(t, err)
	require.Nil(t, summary.Canary)
	require.False(t, summary.Canary.Missed())
}

// Of merged shards the worst canary counts, in whatever order they come, and a file keeps it.
func TestMergedResultsHaveTheWorstCanary(t *testing.T) {
	found, missed := &hunt.Canary{Bug: "b", Scenario: "s", Runs: 1, Rule: "r"}, &hunt.Canary{Bug: "b", Scenario: "s", Runs: 5}
	skipped := &hunt.Canary{Skipped: "why"}
	for _, c := range []struct{ a, b, want *hunt.Canary }{
		{found, missed, missed}, {found, nil, found}, {skipped, found, found}, {skipped, missed, missed}, {nil, nil, nil},
		{found, &hunt.Canary{Bug: "b", Scenario: "s", Runs: 2, Rule: "a"}, &hunt.Canary{Bug: "b", Scenario: "s", Runs: 2, Rule: "a"}},
	} {
		with := func(x *hunt.Canary) *hunt.Result { return &hunt.Result{Program: program, Canary: x} }
		one, other := mustMerge(t, with(c.a), with(c.b)), mustMerge(t, with(c.b), with(c.a))
		require.Equal(t, c.want, one.Canary)
		require.Equal(t, c.want, other.Canary)
		require.Equal(t, c.want, one.Summary().Canary)
		file := filepath.Join(t.TempDir(), "result")
		require.NoError(t, one.Save(file))
		back, err := hunt.LoadResult(file)
		require.NoError(t, err)
		require.Equal(t, c.want, back.Canary)
	}
}
