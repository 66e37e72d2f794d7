package hunt_test

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

const huntedSeeds = 4

// huntedFile is all runs of one scenario file.
type huntedFile struct {
	name        string
	expected    []string
	runs        []hunt.Run
	unconfirmed bool
}

func drawHuntedFile(t *rapid.T, name string) huntedFile {
	rule := rapid.SampledFrom([]string{"lost", "crash"})
	f := huntedFile{name: name, expected: rapid.SliceOfN(rule, 0, 1).Draw(t, "expected"), unconfirmed: rapid.IntRange(0, 7).Draw(t, "unconfirmed") == 7}
	verdicts := rapid.SampledFrom([]outcome.Verdict{outcome.Pass, outcome.Pass, outcome.Pass, outcome.Vacuous, outcome.Unknown, outcome.Fail})
	examined := rapid.SampledFrom([]int{1, 1, 1, 0}).Draw(t, "examined")
	for seed := uint64(1); seed <= huntedSeeds; seed++ {
		x := hunt.Run{Scenario: name, Seed: scenarios.Seed{Root: seed}, Verdict: verdicts.Draw(t, "verdict")}
		x.Examined, x.Endings = map[string]int{"data": examined}, outcome.Endings{{Role: "db"}}
		if x.Verdict == outcome.Fail {
			r := rule.Draw(t, "rule")
			x.Seen = []hunt.Sight{{Signature: r + ": somehow", Rule: r}}
		}
		if rapid.Bool().Draw(t, "warned") {
			x.Warnings = []history.Warning{{Kind: history.DriverDied, Subject: "TypeError"}}
		}
		f.runs = append(f.runs, x)
	}
	return f
}

// shardOf returns the result of hunting the files together, with the seeds of one shard.
func shardOf(index, of uint64, files ...huntedFile) *hunt.Result {
	r := &hunt.Result{Program: hunt.Program{ExpectedBy: map[string][]string{}}, Ranges: []hunt.Range{{From: 1, To: huntedSeeds}}}
	for _, f := range files {
		r.Program.Scenarios, r.Program.ExpectedBy[f.name] = append(r.Program.Scenarios, f.name), f.expected
	}
	for seed := index; seed <= huntedSeeds; seed += of {
		for _, f := range files {
			x := f.runs[seed-1]
			r.Add(x)
			if len(x.Seen) > 0 && f.unconfirmed {
				finding := outcome.Finding{Signature: x.Seen[0].Signature}
				r.Findings = append(r.Findings, hunt.Told{Scenario: f.name, Seed: x.Seed, Finding: finding, Replays: reports.Replays{Of: 2}, Mismatches: 2})
			}
		}
	}
	return r
}

func statusOf(r *hunt.Result) verdict.Status {
	s := r.Summary()
	return s.Verdict().Status
}

func TestFilesHuntedTogetherHaveTheWorstOfTheirVerdicts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b := drawHuntedFile(t, "a"), drawHuntedFile(t, "b")
		require.Equal(t, max(statusOf(shardOf(1, 1, a)), statusOf(shardOf(1, 1, b))), statusOf(shardOf(1, 1, a, b)))
	})
}

func TestAFileThatTestsNothingTakesNoVerdictFromAnother(t *testing.T) {
	file := func(name string, examined map[string]int) (f huntedFile) {
		for seed := range uint64(huntedSeeds) {
			f.runs = append(f.runs, hunt.Run{
				Scenario: name, Seed: scenarios.Seed{Root: seed + 1}, Verdict: outcome.Pass, Examined: examined, Endings: outcome.Endings{{Role: "db"}},
			})
		}
		f.name = name
		return f
	}
	s := shardOf(1, 1, file("busy", map[string]int{"data": 1}), file("idle", map[string]int{"lock": 0})).Summary()
	results := s.Results()
	busy, idle, whole := results[0], results[1], results[2]
	require.Equal(t, verdict.Pass, verdict.Decide(busy, whole).Status)
	require.NotEqual(t, verdict.Pass, verdict.Decide(idle, whole).Status)
}

func TestShardsGiveTheVerdictAndTheWarningsOfTheWhole(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b := drawHuntedFile(t, "a"), drawHuntedFile(t, "b")
		first := shardOf(1, 2, a, b)
		whole, merged := shardOf(1, 1, a, b).Summary(), mustMerge(t, shardOf(2, 2, a, b), first).Summary()
		require.Equal(t, whole.Verdict(), merged.Verdict())
		require.Equal(t, whole.Warnings, merged.Warnings)
		require.NotEqual(t, verdict.Pass, statusOf(first), "a shard is missing")
	})
}

func TestAMergeKeepsMismatchesAndWarningsOfAHunt(t *testing.T) {
	file := huntedFile{name: "a", runs: slices.Repeat([]hunt.Run{{Scenario: "a", Verdict: outcome.Pass}}, huntedSeeds)}
	for i := range file.runs {
		file.runs[i].Seed.Root = uint64(i + 1)
	}
	doubtful, confirmed := shardOf(1, 1, file), shardOf(1, 1, file)
	warning := reports.Warning{Warning: history.Warning{Kind: "of-the-hunt", Message: "it cannot fail"}, Scenario: "a"}
	doubtful.End(hunt.Summary{Warnings: []reports.Warning{warning}})
	doubtful.Findings = []hunt.Told{{Scenario: "a", Plan: []byte("{}"), Replays: reports.Replays{Of: 2}, Mismatches: 2}}
	confirmed.Findings = []hunt.Told{{Scenario: "a", Plan: []byte("{}"), Replays: reports.Replays{Of: 20, Reproduced: 20}}}
	saved := filepath.Join(t.TempDir(), "result.json")
	require.NoError(t, doubtful.Save(saved))
	doubtful, err := hunt.LoadResult(saved)
	require.NoError(t, err)
	merged := mustMerge(t, confirmed, doubtful)
	require.Equal(t, verdict.Invalid, statusOf(merged))
	require.Equal(t, []reports.Warning{warning}, merged.Summary().Warnings)
}

func TestAResultOfAnEarlierReleaseKeepsItsVerdict(t *testing.T) {
	r := &hunt.Result{Program: hunt.Program{Scenarios: []string{"a", "b"}, Expects: []string{"lost"}}}
	r.Add(hunt.Run{Scenario: "a", Verdict: outcome.Pass})
	require.Equal(t, verdict.Fail, statusOf(r))
	r.Add(hunt.Run{Scenario: "b", Verdict: outcome.Fail, Seen: []hunt.Sight{{Signature: "lost: all", Rule: "lost"}}})
	require.Equal(t, verdict.Pass, statusOf(r))
}
