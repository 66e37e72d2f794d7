package catalogue

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
)

// measure makes the measurement anew that the test of the catalogue reads, of the mistakes that
// it names, such as B13,B01, or of all.
var measure = flag.String("measure", "", "break the mistakes with these IDs anew, or all, and keep the smallest plan of each")

// Every mistake breaks by the rule that its entry names, in a plan that is kept; and what does it
// right does not, in the same plan.
func TestMistakesBreakAndTheirCuresDoNot(t *testing.T) {
	if *measure != "" {
		measureAll(t, strings.Split(*measure, ","))
	}
	for _, p := range Pairs() {
		t.Run(p.ID, func(t *testing.T) {
			t.Parallel()
			plan := load(t, planOf(p))
			out := run(t, p.Naive, plan)
			require.True(t, breaks(out, p.Rule), "the mistake does not break %s: %v", p.Rule, out.Findings())
			require.Empty(t, run(t, p.Fixed, p.On(plan, p.Fixed)).Findings(), "the cure breaks too")

			m := loadMeasurement(t, p.ID)
			require.Positive(t, m.Broke)
			require.Zero(t, m.CureBroke)
			require.GreaterOrEqual(t, 2*m.Threatened, m.Broke, "the cure was hardly put to the test: %+v", m)
		})
	}
}

// Half of the mistakes break within the first fifty seeds.
func TestMistakesBreakSoon(t *testing.T) {
	var firsts []uint64
	for _, p := range naive.Catalogue() {
		m := loadMeasurement(t, p.ID)
		require.LessOrEqual(t, m.First, uint64(mostRuns), p.ID)
		firsts = append(firsts, m.First)
	}
	slices.Sort(firsts)
	require.Less(t, firsts[len(firsts)/2], uint64(50))
}

// The entries say enough to be explained, and name what there is.
func TestMistakesAreTold(t *testing.T) {
	for _, m := range naive.Catalogue() {
		for _, s := range []string{m.ID, m.Name, m.Idea, m.Trigger, m.Rule, m.Symptom, m.Hazard, m.Fix} {
			require.NotEmpty(t, s, "%+v", m)
		}
		require.NotEmpty(t, m.Where, m.ID)
		require.Contains(t, judge.Hazards(), m.Hazard, m.ID)
	}
}

func run(t *testing.T, s *scenarios.Scenario, p *scenarios.Plan) *outcome.Outcome {
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	return out
}

// breaks reports whether a run broke a rule.
func breaks(out *outcome.Outcome, rule string) bool {
	return slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == rule })
}

func planOf(p Pair) string { return filepath.Join("testdata", "naive", p.ID+".json") }

func load(t *testing.T, file string) *scenarios.Plan {
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	plan, err := scenarios.ParsePlan(b)
	require.NoError(t, err)
	return plan
}
