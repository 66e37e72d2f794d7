package zoo

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/node/bugs"
)

var rewrite = flag.Bool("rewrite", false, "write docs/reference/bug-zoo.md anew")

const (
	page   = "../../docs/reference/bug-zoo.md"
	stored = "../../testdata/zoo.jsonl"
)

// The page says what is stored, and what the table of bugs says.
func TestThePageOfTheZoo(t *testing.T) {
	all, err := Load(stored)
	require.NoError(t, err)
	require.NotEmpty(t, all)
	want := all.page(eachBugElsewhere)
	if *rewrite {
		require.NoError(t, os.WriteFile(page, []byte(want), 0o644))
	}
	got, err := os.ReadFile(page)
	require.NoError(t, err)
	require.Equal(t, want, string(got), "after an intended change: go test ./hunt/zoo -run Page -rewrite")
}

func TestWritePageHasARowForEachBug(t *testing.T) {
	all, err := Load(stored)
	require.NoError(t, err)
	var b strings.Builder
	require.NoError(t, all.WritePage(&b))
	for _, i := range bugs.All() {
		require.Contains(t, b.String(), "\n| "+starred(i.Bug)+" | "+i.Jira+" | ")
	}
}

// Bugs are hunted in scenarios that are exact, and what is stored is of bugs that there are.
func TestWhatIsStored(t *testing.T) {
	for _, s := range Scenarios() {
		require.True(t, s.Exact(), s.Name)
	}
	all, err := Load(stored)
	require.NoError(t, err)
	for _, r := range all {
		_, err := bugs.Parse(string(r.Bug))
		require.NoError(t, err)
		require.Contains(t, search.Names(), r.Strategy)
		require.NotEmpty(t, r.Hunts)
	}
	for _, i := range bugs.All() {
		require.True(t, slices.ContainsFunc(all, func(r Result) bool { return r.Bug == i.Bug }), "%s has no result: see zoobreak zoo --results", i.Bug)
	}
}

// result is of hunts that took so many seconds, one after each run; 0 found nothing.
func result(bug bugs.Bug, strategy string, seconds ...int) Result {
	r := Result{Bug: bug, Strategy: strategy, Budget: time.Minute}
	for _, s := range seconds {
		r.Hunts = append(r.Hunts, Hunt{Found: s > 0, Rule: "leadership", Runs: max(s, 1), CPU: time.Duration(s) * time.Second})
	}
	return r
}

func TestWhatHuntsFoundIsTheirMedian(t *testing.T) {
	r := result(bugs.AckBeforeSync, search.Swarm, 5, 0, 1)
	require.Equal(t, 2, r.Found())
	require.Equal(t, "5 (1 to -)", r.Seconds().String())
	require.Equal(t, "-", result(bugs.AckBeforeSync, search.Swarm, 0, 0, 1).Seconds().String()[:1], "most found nothing")
	require.Equal(t, "3", result(bugs.AckBeforeSync, search.Swarm, 3).Runs().String())
	require.Equal(t, "leadership", r.Rules())
}

// How much faster one strategy is than another is a mean over bugs that take some time at all.
func TestStrategiesAreCompared(t *testing.T) {
	var all Results
	for i, b := range bugs.All()[:5] {
		all = all.With(result(b.Bug, search.Uniform, 4*(i+8))).With(result(b.Bug, search.Portfolio, i+8)).With(result(b.Bug, search.Portfolio, 2*(i+8)))
	}
	totals := all.Totals()
	require.Len(t, totals, 2)
	require.Equal(t, search.Portfolio, totals[0].Strategy)
	require.Equal(t, [4]int{5, 5, 1, 1}, [4]int{totals[0].Bugs, totals[0].Found, totals[0].KeptBugs, totals[0].KeptFound})
	require.InDelta(t, 2, totals[0].Faster, 1e-9, "what is newer replaces what was known")
	require.Equal(t, 5, totals[0].Compared)
	require.Zero(t, totals[1].Faster)
}

// A miss counts as the whole budget, for whichever strategy; what both miss, and what is easy, does not count.
func TestMissesAreCompared(t *testing.T) {
	var all Results
	for i, seconds := range [][2]int{{0, 15}, {30, 0}, {40, 10}, {0, 0}, {29, 1}} {
		b := bugs.All()[i].Bug
		all = all.With(result(b, search.Uniform, seconds[0])).With(result(b, search.Portfolio, seconds[1]))
	}
	require.Equal(t, 3, all.Totals()[0].Compared)
	require.InDelta(t, 2, all.Totals()[0].Faster, 1e-9)
	require.Equal(t, "2 (0.1 to 39), 3 bugs", all.Totals()[0].Speedup(), "4, 1/2 and 4 have a standard error of one doubling, and say little")
}

// Who gives up after ten seconds is not five times as fast as who finds the bug in fifty.
func TestASmallerBudgetIsNoSpeed(t *testing.T) {
	hasty := result(bugs.AckBeforeSync, search.Portfolio, 0)
	hasty.Budget = 10 * time.Second
	require.Zero(t, Results{hasty, result(bugs.AckBeforeSync, search.Uniform, 50)}.Totals()[0].Compared)
}

// The record knows every bug, and says of those that the portfolio misses, and of no others, why.
func TestTheRecordIsComplete(t *testing.T) {
	all, err := Load(stored)
	require.NoError(t, err)
	require.Equal(t, len(bugs.All()), strings.Count(record, "\n"))
	require.Equal(t, len(bugs.All())/3, strings.Count(record, " * "), "every third new bug gets a star")
	for _, i := range bugs.All() {
		since, why := recorded(i.Bug).since, recorded(i.Bug).missedBecause
		_, err := time.Parse(time.DateOnly, since)
		require.NoError(t, err, i.Bug)
		r, hunted := all.best(i.Bug)
		require.Equal(t, hunted && r.Missed(), why != "", i.Bug)
	}
	_, err = bugs.Parse(strings.Fields(strings.Join(waves, " "))...)
	require.NoError(t, err)
}

func TestResultsAreKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "zoo.jsonl")
	none, err := Load(file)
	require.NoError(t, err)
	require.Empty(t, none)
	all := Results{result(bugs.AckBeforeSync, search.Swarm, 5, 0)}
	require.NoError(t, all.Save(file))
	again, err := Load(file)
	require.NoError(t, err)
	require.Equal(t, all, again)
	require.NoError(t, os.WriteFile(file, []byte(`{"bug":3}`), 0o666))
	_, err = Load(file)
	require.ErrorContains(t, err, "zoo.jsonl: result 1: ")
}
