package hunt_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// reporter makes a report in each of twelve seconds. Each has an ephemeral node and a result, and repairs what earlier ones
// lack. So only a fault in or after the last report leaves damage.
type reporter struct {
	retriesLast bool          // it repeats the last report until that has succeeded
	rejoins     bool          // it also restores its node while it is idle
	leavesAfter time.Duration // of being idle; 0 for never
	until       time.Duration // the test's limit
}

var reporters = map[string]reporter{
	"careful":     {retriesLast: true, rejoins: true},
	"forgetful":   {rejoins: true},
	"never-joins": {retriesLast: true},
	"limited":     {rejoins: true, until: 5 * time.Second},
	"leaving":     {retriesLast: true, rejoins: true, leavesAfter: 3 * time.Second},
}

const lastReport = 12

func (r reporter) run(p *guest.Process, _ []workloads.Op) {
	conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
	if err != nil {
		panic(err)
	}
	defer conn.Close()
	join := func() { conn.Create("/member", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)) }
	report := func(n int) error {
		join()
		conn.Create("/result", nil, 0, zk.WorldACL(zk.PermAll))
		_, err := conn.Set("/result", fmt.Append(nil, n), -1)
		return err
	}
	report(0) // so that the creates belong to the set-up
	for n := 1; n <= lastReport; n++ {
		time.Sleep(time.Second)
		for report(n) != nil && (n < lastReport || r.retriesLast) && p.Running() {
			time.Sleep(time.Second)
		}
	}
	for idle := time.Now(); p.Running() && (r.leavesAfter == 0 || time.Since(idle) < r.leavesAfter); {
		time.Sleep(time.Second)
		if r.rejoins {
			join()
		}
	}
}

func (r reporter) scenario(name string) *scenarios.Scenario {
	s := scenarios.Guests(name, 3, 1, 4*time.Second, 10*time.Second, r.run)
	s.Production = true
	if r.until > 0 {
		s.Faults.Until = r.until
	}
	s.Properties = []properties.Property{{Kind: recorded.Eventually, Name: "reported", Check: func(t *properties.Tree) error {
		if r.leavesAfter == 0 && !t.Get("/member").Exists() || t.Get("/result").Data() != fmt.Sprint(lastReport) {
			return errors.New("the member or its last report is missing")
		}
		return nil
	}}}
	return s
}

// seedRecord is the part of a seed's record that tier A keeps equal.
type seedRecord struct {
	verdict  outcome.Verdict
	further  int
	rules    string
	patterns string
}

// huntReporter returns the summary, the findings and the record of each seed.
func huntReporter(t *testing.T, name string, c hunt.Config) (hunt.Summary, []hunt.Found, map[uint64]seedRecord) {
	records := map[uint64]seedRecord{}
	if c.Scenarios == nil {
		c.Scenarios = []*scenarios.Scenario{reporters[name].scenario(name)}
	}
	c.KeepGoing = true
	c.Listen.Record = func(x hunt.Run) {
		var rules []string
		for _, f := range x.Seen {
			rules = append(rules, f.Rule)
		}
		records[x.Seed.Root] = seedRecord{x.Verdict, x.FurtherRuns, fmt.Sprint(rules), fmt.Sprint(slices.Sorted(maps.Keys(x.Patterns)))}
	}
	summary, found, err := hunt.Hunt(t.Context(), c)
	require.NoError(t, err)
	return summary, found, records
}

func TestASeedHasTheSameRunsAndVerdictWhereverItRuns(t *testing.T) {
	const name, first, last = "forgetful", 30, 37 // two roots
	one, two := newPool(t, 1), newPool(t, 2)
	summary, _, whole := huntReporter(t, name, hunt.Config{From: first, To: last, Pool: two})
	require.Positive(t, summary.Findings)
	require.Equal(t, last-first+1, summary.Runs)
	require.Greater(t, summary.FurtherRuns, summary.Runs/2)

	shards := map[uint64]seedRecord{}
	for index := range uint64(3) {
		_, _, records := huntReporter(t, name, hunt.Config{From: first, To: last, Shard: hunt.Shard{Index: index + 1, Of: 3}, Pool: one})
		maps.Copy(shards, records)
	}
	assert.Equal(t, whole, shards, "in shards")

	standIn := &scenarios.Scenario{Name: name, Test: &scenarios.UserTest{}, Guest: func(*guest.Process, []workloads.Op) {}}
	_, _, records := huntReporter(t, name, hunt.Config{Scenarios: []*scenarios.Scenario{standIn}, From: first, To: last, Pool: one})
	assert.Equal(t, whole, records, "if only the worker knows the test")

	for seed, want := range whole {
		c := &hunt.Config{Pool: one, KeepGoing: true}
		run, err := c.RunSeed(reporters[name].scenario(name), trial.New(name, trial.Source{Seed: scenarios.Seed{Root: seed}}, 0))
		require.NoError(t, err)
		assert.Equal(t, want.verdict, run.Outcome.Verdict, "seed %d alone", seed)
		assert.Equal(t, want.further+1, run.Runs, "seed %d alone", seed)
	}
}

func patternsOf(found []hunt.Found) (all []string) {
	for _, f := range found {
		for _, c := range f.Original.Faults {
			all = append(all, c.Pattern)
		}
	}
	return slices.Compact(all)
}

func TestLateRunsReachTheEndOfALoad(t *testing.T) {
	pool := newPool(t, 2)
	hunt := func(name string, seed uint64) (hunt.Summary, []string) {
		summary, found, _ := huntReporter(t, name, hunt.Config{From: seed, To: seed, Pool: pool})
		return summary, patternsOf(found)
	}
	summary, failing := hunt("careful", 6)
	assert.Empty(t, failing)
	assert.Subset(t, slices.Collect(maps.Keys(summary.Patterns)), []string{"lost-last-writes", "expiry-in-last-round", "after-the-load"})

	_, failing = hunt("forgetful", 6)
	assert.Equal(t, []string{"lost-last-writes"}, failing)
	_, failing = hunt("never-joins", 1)
	assert.Equal(t, []string{"expiry-in-last-round"}, failing)

	for _, name := range []string{"limited", "leaving"} {
		summary, failing = hunt(name, 6)
		assert.Empty(t, failing, name)
		assert.NotContains(t, summary.Patterns, "after-the-load", name)
	}
}

func TestASeedThatHasFailedGetsItsOtherRunsIfTheHuntKeepsGoing(t *testing.T) {
	const name = "forgetful"
	pool, runs := newPool(t, 1), map[bool]int{}
	for _, keepGoing := range []bool{false, true} {
		c := &hunt.Config{Pool: pool, KeepGoing: keepGoing}
		run, err := c.RunSeed(reporters[name].scenario(name), trial.New(name, trial.Source{Seed: scenarios.Seed{Root: 6}}, 0))
		require.NoError(t, err)
		assert.Equal(t, "lost-last-writes", run.Pattern, "the first failure stands for the seed")
		runs[keepGoing] = run.Runs
	}
	assert.Greater(t, runs[true], runs[false])
}

func TestAFindingOfAFurtherRunCountsAsAccepted(t *testing.T) {
	summary, found, _ := huntReporter(t, "forgetful", hunt.Config{From: 6, To: 6, Accept: []string{"eventually"}, Pool: newPool(t, 1)})
	assert.Empty(t, found)
	assert.Equal(t, map[string]int{"eventually": 1}, summary.Accepted)
}

func TestEveryStrategyHasTheFurtherRunsOfItsSeeds(t *testing.T) {
	pool := newPool(t, 2)
	for _, strategy := range []string{search.Portfolio, search.Dense, search.Guided} {
		summary, _, _ := huntReporter(t, "careful", hunt.Config{From: 1, To: 10, Strategy: strategy, Pool: pool})
		assert.Equal(t, 10, summary.Runs, strategy)
		assert.Subset(t, slices.Collect(maps.Keys(summary.Patterns)), []string{"long-cut", "lost-last-writes", "after-the-load"}, strategy)
	}
}

func TestAPlanAimsOnlyAtClassesThatWereObserved(t *testing.T) {
	s, pool := reporters["careful"].scenario("careful"), newPool(t, 1)
	selectors := map[string]bool{}
	for seed := range uint64(4) {
		p, err := hunt.FirstPlan(t.Context(), pool, s, scenarios.Seed{Root: seed + 1})
		require.NoError(t, err)
		for _, c := range p.Faults {
			selectors[c.Request] = true
		}
	}
	assert.True(t, selectors["#1"] && selectors["#3"], selectors)
	assert.False(t, selectors["#4"], "the program has two creates and a setData")
}
