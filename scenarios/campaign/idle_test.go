//go:build linux && amd64

package campaign_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// countingRunner answers for servers of which each delay sees so many requests.
type countingRunner struct {
	scenario *scenarios.Scenario
	seen     func(fault.Clause) int
	verdict  outcome.Verdict // of the run that counts
	counts   int
}

func (*countingRunner) Size() int { return 1 }

func (r *countingRunner) Ask(q worker.Request) (worker.Answer, error) {
	a := worker.Answer{Outcome: &outcome.Outcome{Verdict: outcome.Pass}}
	if q.Plan == nil {
		if second := private.Of(r.scenario).SecondPlan(r.scenario, q.Seed); second != nil {
			a.SecondPlan = second.Compact()
		}
		return a, nil
	}
	p, err := scenarios.ParsePlan(q.Plan)
	if err != nil {
		return a, err
	}
	r.counts, a.Outcome.Verdict = r.counts+1, r.verdict
	for _, c := range p.Faults {
		a.Outcome.Faults = append(a.Outcome.Faults, outcome.FaultCount{Seen: r.seen(c)})
	}
	return a, nil
}

// secondRuns returns, for each pattern, how many of 20 seeds have a second run with it. A run with timed faults counts as "timed".
func secondRuns(t *testing.T, r campaign.Runner, scenario string) map[string]int {
	runs := map[string]int{}
	for seed := uint64(1); seed <= 20; seed++ {
		a, err := r.Ask(worker.Request{Scenario: scenario, Seed: scenarios.Seed{Root: seed}})
		require.NoError(t, err)
		if a.SecondPlan == nil {
			continue
		}
		p, err := scenarios.ParsePlan(a.SecondPlan)
		require.NoError(t, err)
		name := p.Faults[0].Pattern
		for _, c := range p.Faults {
			if c.On != fault.OnRacing {
				name = "timed"
			}
		}
		runs[name]++
	}
	return runs
}

func TestASecondRunIsLeftOutOnlyIfNoDelayCanBegin(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.yaml")
	text := "name: a\nzookeeper: 3\nroles: [{name: db, server: true, count: 3, depends_on: [zookeeper], command: sleep 99, ready: 80}]\n"
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	s, _, err := spec.ReadFile(file)
	require.NoError(t, err)
	all := secondRuns(t, &countingRunner{scenario: s}, s.Name)
	require.Len(t, all, 3)
	left := func(verdict outcome.Verdict, has func(fault.Clause) bool) map[string]int {
		r := &countingRunner{scenario: s, verdict: verdict, seen: func(c fault.Clause) int {
			if has(c) {
				return 1
			}
			return 0
		}}
		runs := secondRuns(t, campaign.WithoutIdleRuns(r, s), s.Name)
		assert.Equal(t, 1, r.counts)
		return runs
	}
	onlyAtFirst := func(c fault.Clause) bool { return c.Request == "" && c.At == 0 }
	assert.Equal(t, map[string]int{"timed": all["timed"]}, left(outcome.Vacuous, onlyAtFirst))
	assert.Equal(t, all, left(outcome.Fail, onlyAtFirst))
	assert.Equal(t, all, left(outcome.Vacuous, func(fault.Clause) bool { return true }))
	versionedWrites := func(c fault.Clause) bool { return c.Request == "" }
	assert.Equal(t, map[string]int{"timed": all["timed"], "quiet-end": all["quiet-end"]}, left(outcome.Vacuous, versionedWrites))
}
