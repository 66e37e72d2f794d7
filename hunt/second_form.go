package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// SecondForm is a Go test with each client in a process of its own. A seed that has it runs in one process first, because only there
// do checks see what clients share. The runs of both forms then count as those of one seed.
type SecondForm struct {
	Scenario *scenarios.Scenario
	// Has selects the seeds that run in both forms. It may be nil.
	Has func(seed uint64) bool
	// Replaces selects the first runs that say nothing in one process. The second form then stands for their seed, if it has a verdict.
	Replaces func(*outcome.Outcome) bool
	// Required says that a seed has no verdict unless its second form has one. Otherwise that only gives a warning.
	Required bool
}

// Strongest returns each scenario in the form that has the most faults.
func (c *Config) Strongest() []*scenarios.Scenario {
	if c.Second != nil && c.Second.Has != nil {
		return []*scenarios.Scenario{c.Second.Scenario}
	}
	return c.Scenarios
}

// inFormOf returns the job with the profile of one of its runs.
func (j job) inFormOf(run judgedRun) job {
	j.first.Of = *cmp.Or(run.of, &j.first.Of)
	return j
}

// addSecondForm takes and returns the results of judgeAll. It makes the runs of the second form, if the seed has or needs them.
func (x *plannedSeed) addSecondForm(runs []judgedRun, decidedAfter int) ([]judgedRun, int) {
	form := x.config.Second
	if form == nil || x.err != nil || len(runs) == 0 {
		return runs, decidedAfter
	}
	isUnfit := form.Replaces(runs[0].Outcome)
	last := runs[len(runs)-1]
	goesOn := decidedAfter == 0 || x.config.goesOn(x.first.Of, last) || x.finishesStrongSeed(runs, last)
	if !isUnfit && (form.Has == nil || !form.Has(x.first.Seed.Root) || !goesOn) {
		return runs, decidedAfter
	}
	second := x.begin(x.inSecondForm())
	more, moreDecidedAfter := second.judgeAll()
	x.err = second.err
	if len(more) == 0 {
		return runs, decidedAfter
	}
	for i := range second.observed {
		second.observed[i].form = trial.SecondForm
	}
	if hasVerdict := more[0].untested() == nil; isUnfit && hasVerdict || form.Required && !hasVerdict && decidedAfter == 0 {
		x.observed = second.observed
		return more, moreDecidedAfter
	}
	x.observed = append(x.observed, second.observed...)
	if decidedAfter == 0 && moreDecidedAfter > 0 {
		decidedAfter = len(runs) + moreDecidedAfter
	}
	return slices.Concat(runs, more), decidedAfter
}

// inSecondForm returns the job of the seed's own plans in that form. A strategy's plan and a branch belong to the first.
func (x *plannedSeed) inSecondForm() job {
	of := trial.ProfileOf(x.config.Second.Scenario)
	first := trial.Trial{Purpose: trial.Search, Of: of, Keep: trial.Sample | of.Timeline}
	first.Source = trial.Source{Seed: scenarios.Seed{Root: x.first.Seed.Root}, Bugs: x.first.Bugs}
	return job{seed: x.seed, first: first}
}
