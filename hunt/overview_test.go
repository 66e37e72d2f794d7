package hunt_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// twelve is the report of twelve runs, of which guided asks for every second one. Change makes them differ.
func twelve(accept []string, change func(*hunt.Run)) *reports.Campaign {
	r := &hunt.Result{Program: hunt.Program{Scenarios: []string{"servers"}, Accept: accept}, Ranges: []hunt.Range{{From: 1, To: 13}}}
	for n := uint64(1); n <= 12; n++ {
		x := hunt.Run{
			Scenario: "servers", Seed: scenarios.Seed{Root: n}, Verdict: outcome.Pass, Hardest: card.Pause, WallNS: int64(n), By: []string{"guided", ""}[n%2],
			Examined: map[string]int{"durability": 1}, Marks: map[string]int{"odd": int(n % 2)}, States: []uint64{min(n, 3)},
			Strikes: []coverage.Strike{{Kind: "kill", Phase: coverage.Establishing}}, Cost: trial.Cost{Records: 100 << (n % 2), Checks: 5, Second: 7},
			Outages: []recovery.Outage{{Cause: recovery.Crash, Leader: 256e6, Commit: 512e6}},
		}
		change(&x)
		r.Add(x)
	}
	s := r.Summary()
	return s.WholeOverview(r.Program, nil)
}

const durable = "acked-write-durable"

func sometimesLost(x *hunt.Run) {
	if n := x.Seed.Root; n == 4 || n == 7 || n == 10 {
		lost := hunt.Sight{Signature: durable + ": lost", Checker: "durability", Rule: durable}
		x.Verdict, x.Seen = outcome.Fail, []hunt.Sight{lost, lost}
	}
}

func TestOverviewCounts(t *testing.T) {
	c := twelve(nil, sometimesLost)
	require.Equal(t, []reports.Strategy{
		{Name: "guided", Failing: reports.Share{Shown: 2, Of: 6}, WallNS: 42, First: 1, Waits: map[string]*reports.Waits{durable + ": lost": {Runs: outcome.Spread{2: 1, 3: 1}, Last: 5}}},
		{Name: "swarm", Failing: reports.Share{Shown: 1, Of: 6}, WallNS: 36, Marks: 1, Waits: map[string]*reports.Waits{durable + ": lost": {Runs: outcome.Spread{4: 1}, Last: 4}}},
	}, c.Strategies)
	require.Len(t, c.Slowest, 10)
	require.Equal(t, []string{"12", "3"}, []string{c.Slowest[0].Seed, c.Slowest[9].Seed})
	require.Equal(t, []int{3, 12, 3}, []int{c.Coverage.States, c.Coverage.Sampled, c.Coverage.LastNew})
	require.Equal(t, []int{0, 12, 0, 0, 0, 0, 0}, c.Coverage.Strikes["kill"])
	require.Equal(t, []reports.Cost{{Runs: 6, Records: 600, ChecksNS: 30, SecondNS: 42}, {Runs: 6, Records: 1200, ChecksNS: 30, SecondNS: 42}}, c.Costs)
	require.Equal(t, outcome.Spread{512: 12}, c.Recovery[0].Commit)
	require.Equal(t, []string{"runs without a result: 1"}, c.Doubts)
}

func TestOverviewPassesOnlyWhatWasThreatened(t *testing.T) {
	for want, c := range map[reports.Standing]*reports.Campaign{
		reports.NeverThreatened: twelve(nil, func(*hunt.Run) {}),
		reports.Passed:          twelve(nil, func(x *hunt.Run) { x.Threats = map[string]int{card.Threat(durable): 1} }),
		reports.Failed:          twelve(nil, sometimesLost),
		reports.Accepted:        twelve([]string{durable}, sometimesLost),
	} {
		rows := c.PropertyTable(want).Rows
		require.NotEmpty(t, rows, want)
		require.Equal(t, "Acknowledged write lost ("+durable+")", rows[0][0], want)
	}
}

func TestOverviewReadsBack(t *testing.T) {
	dir, c := t.TempDir(), twelve(nil, sometimesLost)
	require.NoError(t, hunt.SaveOverview(dir, c))
	back, err := hunt.OpenOverview(dir)
	require.NoError(t, err)
	require.Equal(t, hunt.Encode(c), hunt.Encode(back))
	require.NoError(t, os.WriteFile(filepath.Join(dir, reports.CampaignFile), []byte(`{"version": 2}`), 0o666))
	_, err = hunt.OpenOverview(dir)
	require.ErrorContains(t, err, "version is 2; this zoobreak reads 1")
}

func TestSavingAnotherRunDropsTheAnalysis(t *testing.T) {
	out, f := t.TempDir(), aFinding()
	saved := func() []string {
		dir, err := save(f, out)
		require.NoError(t, err)
		return names(t, dir)
	}
	bare := saved()
	require.NoError(t, hunt.SaveAnalysis(filepath.Join(out, f.Name()), &reports.Analysis{Order: &reports.Order{}}))
	require.Subset(t, saved(), []string{hunt.AnalysisFile, reports.OrderPage}, "it is the same run")
	f.Outcome.Digest = "another"
	require.Equal(t, bare, saved())
}
