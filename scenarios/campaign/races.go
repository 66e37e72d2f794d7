package campaign

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/histories/optional"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/internal/zookeeper/races"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// seedRunner makes the runs of one seed. Some seeds have further runs: with races, a long outage, fewer faults or late ones.
// A hunt counts one run for each seed: a further one if only that has a finding, or else the first.
// So a further run that tests little makes no hunt vacuous.
type seedRunner struct {
	Runner
	config *Config
}

// Ask returns an answer with a SecondPlan only if it is that plan's.
func (r seedRunner) Ask(q worker.Request) (worker.Answer, error) {
	q.SecondPlan = true
	first, err := r.Runner.Ask(q)
	added := append([]json.RawMessage{first.SecondPlan}, first.PropertyPlans...)
	q.Bugs, q.SecondPlan, first.SecondPlan, first.PropertyPlans = nil, false, nil, nil
	if err != nil || r.reports(first.Outcome) || first.Outcome.Setup != nil || first.Outcome.Verdict == outcome.Unknown {
		return first, err
	}
	for len(added) > 0 {
		q.Plan, added = added[0], added[1:]
		if q.Plan == nil {
			continue
		}
		second, err := r.Runner.Ask(q)
		if err == nil && tookTooLong(q.Plan, second.Outcome) {
			first = withoutLongRun(first)
			continue
		}
		if err != nil || r.reports(second.Outcome) && second.Outcome.Setup == nil {
			second.SecondPlan, second.PropertyPlans = q.Plan, nil
			return second, err
		}
		added = append(added, second.PropertyPlans...)
		first = withTotalsOf(second, first)
	}
	return first, nil
}

// tookTooLong reports whether a run of minutes has used up the real time that a worker gets. That is sized for runs of seconds.
func tookTooLong(plan json.RawMessage, o *outcome.Outcome) bool {
	if !slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool { return f.Rule == "worker-hung" }) {
		return false
	}
	p, err := scenarios.ParsePlan(plan)
	return err == nil && time.Duration(p.Duration) > time.Minute
}

// withoutLongRun adds to the answer of a seed that its run with a long outage has no verdict.
func withoutLongRun(first worker.Answer) worker.Answer {
	out := *first.Outcome // the pool may keep the original for an audit
	out.Warnings = slices.Clip(out.Warnings)
	out.Warn(history.Warning{
		Kind:    "long-outage-untested",
		Message: "a run with an outage of minutes took too much real time, so the recovery from such an outage was not tested",
		Remedy:  "let the program wait between its retries",
	})
	first.Outcome = &out
	return first
}

func (r seedRunner) reports(o *outcome.Outcome) bool {
	return slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool { return r.config.reports(o.Scenario, f) })
}

// reports says whether the hunt reports a finding of a scenario, and does not only count it.
func (c *Config) reports(scenario string, f outcome.Finding) bool {
	expected := c.Wanted != "" || slices.Contains(c.Expected[scenario], f.Rule)
	return verdict.Reported(c.Accept, f, expected) && (c.Wanted == "" || verdict.Pattern(c.Wanted).Decides(f))
}

// withTotalsOf adds the cost, the orders, the properties and the default faults that fired in a second run to the answer of the
// first. Of its warnings it adds those that a program gave up, which no first run can have.
func withTotalsOf(second, first worker.Answer) worker.Answer {
	out := *first.Outcome // the pool may keep the original for an audit
	fired := slices.DeleteFunc(slices.Clone(second.Outcome.Faults), func(f outcome.FaultCount) bool { return f.Fired == 0 || f.Pattern == "" })
	out.Faults = slices.Concat(out.Faults, fired)
	out.Orders = races.Sum(races.Sum(nil, out.Orders), second.Outcome.Orders)
	if n := second.Outcome.Recipes; n != nil {
		out.Recipes = declared.Sum(out.Recipes, &recorded.Recipes{Properties: n.Properties})
	}
	out.Warnings = slices.Clip(out.Warnings)
	out.Warn(optional.GivenUp(second.Outcome)...)
	out.WallNS += second.Outcome.WallNS
	first.Outcome, first.CPU = &out, first.CPU+second.CPU
	return first
}

// answeredBy returns the job with the plan of the run that has answered it.
func (j job) answeredBy(a worker.Answer) job {
	if a.SecondPlan != nil {
		j.plan, _ = scenarios.ParsePlan(a.SecondPlan) // a worker has parsed it before
	}
	return j
}
