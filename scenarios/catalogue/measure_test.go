package catalogue

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
)

// measurement is how soon a mistake breaks, and what its cure makes of the same plans.
type measurement struct {
	First      uint64 `json:"first"`      // seed that breaks it
	Seeds      uint64 `json:"seeds"`      // that were tried, from 1
	Broke      int    `json:"broke"`      // how many of them break it
	Threatened int    `json:"threatened"` // in how many of those the cure met the hazard as well
	CureBroke  int    `json:"cure_broke"` // in how many it broke
	Faults     int    `json:"faults"`     // in the smallest plan
	Ops        int    `json:"ops"`
}

const (
	enough   = 20     // plans that break a mistake
	mostRuns = 10_000 // to find them in
	shrinks  = 400    // runs to make the first of them small
)

// fileOf is where the measurement of a mistake is kept, beside its smallest plan.
func fileOf(id string) string { return filepath.Join("testdata", "naive", id+".measured") }

func loadMeasurement(t *testing.T, id string) (m measurement) {
	b, err := os.ReadFile(fileOf(id))
	require.NoError(t, err, "run TestMistakes with -measure %s", id)
	require.NoError(t, json.Unmarshal(b, &m))
	return m
}

// measureAll replaces the measurements of the mistakes that are named.
func measureAll(t *testing.T, ids []string) {
	for _, p := range Pairs() {
		if slices.Contains(ids, p.ID) || slices.Contains(ids, "all") {
			m := measureOne(t, p)
			b, err := json.Marshal(m)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(fileOf(p.ID), append(b, '\n'), 0o644))
			t.Logf("%s", b)
		}
	}
}

func measureOne(t *testing.T, p Pair) measurement {
	m := measurement{}
	for m.Seeds < mostRuns && m.Broke < enough {
		m.Seeds++
		plan := p.Naive.Draw(m.Seeds)
		if !breaks(run(t, p.Naive, plan), p.Rule) {
			continue
		}
		if m.Broke++; m.Broke == 1 {
			m.First = m.Seeds
			m.Faults, m.Ops = keepSmallest(t, p, plan)
		}
		cured := run(t, p.Fixed, p.On(plan, p.Fixed))
		if met(cured, p.Hazard) {
			m.Threatened++
		}
		if len(cured.Findings()) > 0 {
			m.CureBroke++
			t.Errorf("%s: the cure breaks with seed %d: %v", p.ID, m.Seeds, cured.Findings())
		}
	}
	require.Positive(t, m.Broke, "%s: %d seeds do not break it", p.ID, m.Seeds)
	return m
}

// keepSmallest saves the smallest plan in which the mistake breaks, by what it needs to, and the
// cure does not.
func keepSmallest(t *testing.T, p Pair, plan *scenarios.Plan) (faults, ops int) {
	small, _ := shrink.Plan(plan, func(plan *scenarios.Plan) bool {
		out := run(t, p.Naive, plan)
		return breaks(out, p.Rule) && met(out, p.Hazard) && len(run(t, p.Fixed, p.On(plan, p.Fixed)).Findings()) == 0
	}, shrinks)
	require.NoError(t, os.MkdirAll(filepath.Dir(planOf(p)), 0o755))
	require.NoError(t, os.WriteFile(planOf(p), small.JSON(), 0o644))
	return len(small.Faults), len(small.Ops)
}

// met reports whether a run has met a hazard.
func met(out *outcome.Outcome, hazard string) bool {
	return slices.ContainsFunc(out.Checks, func(c outcome.Check) bool { return c.Threats[hazard] > 0 })
}
