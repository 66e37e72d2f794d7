package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// SecondForm is a Go test with each client in a process of its own. A seed runs in one process first, and in this form too if those
// runs have met state that only processes keep apart. The runs of both forms then count as those of one seed.
type SecondForm struct {
	Scenario *scenarios.Scenario
	// Replaces selects the runs that say nothing in one process. The second form then stands for them, if it has a verdict.
	Replaces func(*outcome.Outcome) bool
}

// inFormOf returns the job with the profile of one of its runs.
func (j job) inFormOf(run judgedRun) job {
	j.first.Of = *cmp.Or(run.of, &j.first.Of)
	return j
}

// addSecondForm takes and returns the results of judgeAll. It makes the runs of the second form, if the seed needs them.
func (x *plannedSeed) addSecondForm(runs []judgedRun, decidedAfter int) ([]judgedRun, int) {
	if x.config.Second == nil || x.err != nil || !x.needsSecondForm(runs, decidedAfter) {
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
	isUnfit := func(run judgedRun) bool { return x.config.Second.Replaces(run.Outcome) }
	if more[0].untested() == nil && isUnfit(runs[0]) {
		x.observed = second.observed
		return more, moreDecidedAfter
	}
	if more[0].untested() == nil { // a run without a verdict has decided nothing, unless it is the first
		decidedAfter = len(slices.DeleteFunc(slices.Clone(runs[:decidedAfter]), isUnfit))
		runs = slices.DeleteFunc(runs, isUnfit)
	}
	x.observed = append(x.observed, second.observed...)
	if decidedAfter == 0 && moreDecidedAfter > 0 {
		decidedAfter = len(runs) + moreDecidedAfter
	}
	return slices.Concat(runs, more), decidedAfter
}

// needsSecondForm holds if a run is unfit, or has restarted a client whose package variables a real restart would have reset.
// Clients that share memory on purpose are never split.
func (x *plannedSeed) needsSecondForm(runs []judgedRun, decidedAfter int) bool {
	has := func(is func(*outcome.Outcome) bool) bool {
		return slices.ContainsFunc(runs, func(run judgedRun) bool { return is(run.Outcome) })
	}
	switch {
	case len(runs) == 0, has(func(o *outcome.Outcome) bool { return o.Memory.Captured }):
		return false
	case has(x.config.Second.Replaces):
		return true
	}
	last := runs[len(runs)-1]
	goesOn := decidedAfter == 0 || x.config.goesOn(x.first.Of, last) || x.finishesStrongSeed(runs, last)
	isShared := has(func(o *outcome.Outcome) bool { return o.Memory.IsShared() })
	return goesOn && !isShared && has(func(o *outcome.Outcome) bool { return o.Memory.AtKill })
}

// inSecondForm returns the job of the seed's own plans in that form. A strategy's plan and a branch belong to the first.
func (x *plannedSeed) inSecondForm() job {
	of := trial.ProfileOf(x.config.Second.Scenario)
	first := trial.Trial{Purpose: trial.Search, Of: of, Keep: trial.Sample | of.Timeline}
	first.Source = trial.Source{Seed: scenarios.Seed{Root: x.first.Seed.Root}, Bugs: x.first.Bugs}
	return job{seed: x.seed, first: first}
}
