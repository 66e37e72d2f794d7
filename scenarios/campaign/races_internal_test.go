package campaign

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

func TestOnlyASecondRunOfMinutesMayOutlastItsWorker(t *testing.T) {
	excused := func(rule string, duration time.Duration) bool {
		p := scenarios.Servers().Draw(1)
		p.Duration = clock.Span(duration)
		return tookTooLong(p.Compact(), &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{{Rule: rule}}}}})
	}
	assert.True(t, excused("worker-hung", 90*time.Second))
	assert.False(t, excused("worker-hung", 10*time.Second))
	assert.False(t, excused("worker-crashed", 90*time.Second))
}

// chainedRuns answers by a table of the plans that each run leads to. The first run of a seed has no plan.
type chainedRuns struct {
	Runner
	leadsTo map[string][]json.RawMessage
	failing string
	ran     []string
}

func (c *chainedRuns) Ask(q worker.Request) (worker.Answer, error) {
	c.ran = append(c.ran, string(q.Plan))
	out := &outcome.Outcome{Verdict: outcome.Pass}
	if string(q.Plan) == c.failing {
		out.Verdict, out.Checks = outcome.Fail, []outcome.Check{{Findings: []outcome.Finding{{Rule: "eventually"}}}}
	}
	return worker.Answer{Outcome: out, PropertyPlans: c.leadsTo[string(q.Plan)]}, nil
}

func TestASeedMakesTheRunsThatItsCalmRunLeadsTo(t *testing.T) {
	runs := &chainedRuns{failing: "late 2", leadsTo: map[string][]json.RawMessage{
		"":     {json.RawMessage("calm")},
		"calm": {json.RawMessage("late 1"), json.RawMessage("late 2"), json.RawMessage("late 3")},
	}}
	a, err := seedRunner{runs, &Config{}}.Ask(worker.Request{})
	assert.NoError(t, err)
	assert.Equal(t, []string{"", "calm", "late 1", "late 2"}, runs.ran)
	assert.Equal(t, "late 2", string(a.SecondPlan), "the finding needs the plan that showed it")
}
