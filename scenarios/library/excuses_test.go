package library_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// runSaved runs a plan of testdata/correct, and keeps its history.
func runSaved(t *testing.T, name string, edit func(*scenarios.Plan)) (*scenarios.Scenario, *scenarios.Plan, *outcome.Outcome) {
	t.Helper()
	b, err := os.ReadFile("testdata/correct/" + name)
	require.NoError(t, err)
	p, err := scenarios.ParsePlan(b)
	require.NoError(t, err)
	if edit != nil {
		edit(p)
	}
	s := library.Find(p.Scenario)
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
	require.Empty(t, out.Findings())
	return s, p, out
}

func rules(out *outcome.Outcome) (all []string) {
	for _, f := range out.Findings() {
		all = append(all, f.Rule)
	}
	return all
}

func TestAChangeLostToAReusedVersionIsNotBlamedOnTheRecipe(t *testing.T) {
	t.Parallel()
	s, p, out := runSaved(t, "version-zero-comes-back.json", nil)
	require.Equal(t, outcome.Vacuous, out.Verdict)
	require.Contains(t, out.Reason, "knobs.first_version")

	// A writer that has read the second version 0 has no excuse.
	for i := range out.History.Ops {
		if op := &out.History.Ops[i]; op.Client == 4 && op.Name == "get" && op.Detail != nil {
			op.Detail.Stat.Mzxid += 1000
		}
	}
	require.Contains(t, rules(scenarios.Recheck(s, p, out)), "VALUE")
}

func TestAProgramThatWaitsForItsNextOperationIsNotStuck(t *testing.T) {
	t.Parallel()
	s, p, out := runSaved(t, "program-sleeps-on-a-frozen-clock.json", nil)
	i := slices.IndexFunc(out.History.End.Unfinished, func(u history.Unfinished) bool { return u.Idle })
	require.GreaterOrEqual(t, i, 0)

	out.History.End.Unfinished[i].Idle = false
	require.Equal(t, []string{"program-stuck"}, rules(scenarios.Recheck(s, p, out)))
}

func TestARunWithoutAuditsOutlastsADeadElectionLink(t *testing.T) {
	t.Parallel()
	s, p, out := runSaved(t, "dead-election-link-found-late.json", func(p *scenarios.Plan) { p.Scenario, p.Workload = "wire-reconfig", "" })
	require.Greater(t, out.VirtualNS, int64(p.Duration+clock.Span(s.Settle+time.Second)))
}

// Two instances of a recipe in one plan would be checked as one.
func TestABranchKeepsItsRecipeInOneDirectory(t *testing.T) {
	t.Parallel()
	s, moved := library.Find("api-configs"), 0
	for seed := range uint64(200) {
		p, other := s.Draw(seed), s.Draw(seed+1)
		if p.Workload != "config" || other.Workload != "config" {
			continue
		}
		if p.Ops[0].Path != other.Ops[0].Path && slices.Equal(p.Idle, other.Idle) {
			moved++
		}
		for _, op := range p.Branch(other, clock.Instant(5*time.Second)).Ops {
			require.Equal(t, p.Ops[0].Path, op.Path, "seed %d", seed)
		}
	}
	require.Positive(t, moved)
}

func TestAReconfigThatCutsOffTheProbeIsProgress(t *testing.T) {
	t.Parallel()
	s, p, out := runSaved(t, "probe-cut-off-by-a-reconfig.json", nil)
	out.History.Ops = slices.DeleteFunc(out.History.Ops, func(op history.Op) bool { return op.Name == "reconfig" })
	require.Contains(t, rules(scenarios.Recheck(s, p, out)), "progress-after-heal")
}

func TestANarrowWindowExcusesAServerBehindASlowLeader(t *testing.T) {
	t.Parallel()
	s, p, out := runSaved(t, "catching-up-through-a-narrow-window.json", nil)
	require.Contains(t, out.Reason, "knobs.window")

	p.Knobs.Window = 0
	require.Equal(t, []string{"progress-of-quorum"}, rules(scenarios.Recheck(s, p, out)))
}
