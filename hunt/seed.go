package hunt

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// seeds makes the runs that the planner asks for: for hunts, strategies, tests and single seeds alike. It is safe for concurrent use.
type seeds struct {
	config *Config
	runner *lab.Runner
	late   lateCheckpoints
}

func newSeeds(c *Config, runner *lab.Runner) *seeds { return &seeds{config: c, runner: runner} }

func (r *seeds) firstPlan(of trial.Profile, seed scenarios.Seed) (*scenarios.Plan, error) {
	x := r.begin(job{first: trial.Trial{Of: of, Source: trial.Source{Seed: seed}}})
	x.withoutSimple = true
	t, _ := x.next()
	if x.err != nil {
		return nil, x.err
	}
	return r.runner.Draw(x.trialOf(t))
}

// run makes the runs of a job's seed, up to the first that decides it, unless the seed goes on. Beside an error, it returns
// what the runs before that have shown.
func (r *seeds) run(j job) (seedResult, error) {
	x := r.begin(j)
	runs, decidedAfter := x.judgeAll()
	runs, decidedAfter = x.addSecondForm(runs, decidedAfter)
	if len(runs) == 0 {
		return seedResult{}, x.err
	}
	n := cmp.Or(decidedAfter, len(runs))
	result := r.config.merge(runs[:n])
	for _, later := range runs[n:] {
		r.config.addLater(&result, later)
	}
	for _, o := range x.observed {
		r.config.addObserved(&result, o)
		result.addWrites(o)
	}
	result.Repeat = r.config.repeatIn(runs, result, x.observed)
	return result, x.err
}

// judgeAll returns the runs of the seed, and how many of them have decided it, or 0. The first of them stands for a seed that
// passes, so a simple run that decides nothing is listed second.
func (x *plannedSeed) judgeAll() (runs []judgedRun, decidedAfter int) {
	for t, ok := x.next(); ok; t, ok = x.next() {
		if decidedAfter > 0 && t.OfRoot { // the seed has a failure of its own
			continue
		}
		run, observed, err := x.judge(t)
		if err != nil {
			x.err = err
			break
		}
		runs = append(runs, run)
		if t.IsFirst() && decidedAfter == 0 {
			runs = withFirstAhead(runs)
		}
		decides := x.config.decides(run, t.IsFirst())
		if len(run.controls) > 0 && !x.config.decides(run, false) { // the failure of a control run may be why it has no verdict
			if run, x.err = x.judgeControl(run); x.err != nil {
				break
			}
			runs, decides = append(runs, run), decides || x.config.decides(run, false)
		}
		if decides {
			decidedAfter = cmp.Or(decidedAfter, len(runs))
			if !x.config.goesOn(x.first.Of, run) && !x.finishesStrongSeed(runs, run) {
				break
			}
		}
		x.planner.Learn(t, observed)
	}
	return runs, decidedAfter
}

// withFirstAhead orders a first run and the simple run before it, if there was one. If neither has a verdict, the first says why.
func withFirstAhead(runs []judgedRun) []judgedRun {
	slices.Reverse(runs)
	if len(runs) > 1 && runs[0].untested() != nil && runs[1].untested() != nil {
		return runs[:1]
	}
	return runs
}

// plannedSeed is a seed whose runs are under way.
type plannedSeed struct {
	*seeds
	job
	planner  *planner.Planner
	observed []observation
	err      error // of a worker; it ends the seed

	withoutSimple bool // the seed begins with its first run
}

func (r *seeds) begin(j job) *plannedSeed {
	x := &plannedSeed{seeds: r, job: j, withoutSimple: j.plan != nil} // a strategy has chosen how it begins
	x.planner = planner.New(j.first.Seed.Root, x.outline)
	return x
}

// hasSeveralRuns reports whether a seed is known to have more runs than its first.
func (r *seeds) hasSeveralRuns(j job) bool {
	t, ok := r.begin(j).planner.Next()
	return ok && !t.IsFirst()
}

// next returns the next run to judge, after it has made the observing runs that this aims by.
func (x *plannedSeed) next() (planner.Try, bool) {
	for {
		t, ok := x.planner.Next()
		if !ok || x.err != nil || t.Purpose == planner.Search {
			return t, ok && x.err == nil
		}
		var seen observation
		seen, x.err = x.observe(x.first, t)
		if x.err == nil {
			x.observed = append(x.observed, seen)
		}
		x.planner.Learn(t, seen.Observation)
	}
}

func (x *plannedSeed) trialOf(t planner.Try) trial.Trial {
	first := x.first
	first.Try = &t
	return first
}

func (x *plannedSeed) outline(t planner.Try) (o planner.Outline) {
	isFirst := t.IsFirst()
	switch {
	case x.withoutSimple && t.Pattern == patterns.Simple:
	case x.err != nil, !isFirst && !t.OfRoot && len(x.first.Seed.Branches) > 0: // a branch continues the first run only
	case isFirst && x.plan != nil:
		o.Exists = true
	default:
		o, x.err = x.runner.Outline(x.trialOf(t))
	}
	return o
}

// onlyOfFirstRun is the evidence that the further runs of a seed do not keep.
const onlyOfFirstRun = trial.Output | trial.Trace | trial.CrashPoints | trial.States | trial.Code

// judge makes a run of the seed. Only the first has the plan that the job may have.
func (x *plannedSeed) judge(try planner.Try) (run judgedRun, _ patterns.Observation, err error) {
	t, isFirst := x.first, try.IsFirst()
	t.Purpose, t.Accepted, t.Keep = trial.Search, x.config.acceptedIn(t.Of.Name), t.Keep&^onlyOfFirstRun.If(!isFirst)|trial.Observation
	if try.OfRoot {
		t.Purpose, run.repeats = trial.Repeat, fmt.Sprint(try.Run)
	}
	run.Pattern, run.of = try.Pattern, &x.first.Of
	switch {
	case isFirst && x.plan != nil:
		run.Plan = x.plan
	case t.Of.Guests: // otherwise the worker draws the same plan, which is cheaper than sending it
		if run.Plan, err = x.runner.Draw(x.trialOf(try)); err != nil {
			return run, patterns.Observation{}, err
		}
		t.Plan, t.Bugs, t.Shared = run.Plan.Compact(), nil, x.late.sharedBy(try.Pattern, run.Plan)
	}
	result, err := x.runner.Run(t)
	run.Answer, run.controls = result.Answer, result.FailedControls
	return run, result.Observed, err
}

// judgeControl makes a run of the seed of the first control run that has failed, so that its finding has a plan. If the failure
// does not repeat, that run quotes it.
func (x *plannedSeed) judgeControl(of judgedRun) (judgedRun, error) {
	control, t := of.controls[0], x.first
	t.Purpose, t.Accepted, t.Keep = trial.Repeat, x.config.acceptedIn(t.Of.Name), t.Keep&^onlyOfFirstRun
	t.Plan, t.Bugs = control.Plan.Compact(), nil
	result, err := x.runner.Run(t)
	if err != nil {
		return of, err
	}
	out := *result.Outcome // the runner may give the original to other seeds
	if !slices.ContainsFunc(judge.Entries(&out), func(e recorded.Entry) bool { return e.Rule == control.Finding.Rule }) {
		out.Warnings = slices.Clip(out.Warnings)
		judge.QuoteControl(&out, control.Finding)
	}
	result.Outcome = &out
	return judgedRun{Answer: result.Answer, Plan: control.Plan, Pattern: of.Pattern, of: of.of}, nil
}

// observe returns what an observing run shows. The runner makes that run for the first seed that needs it.
func (r *seeds) observe(like trial.Trial, try planner.Try) (observation, error) {
	t := trial.Trial{Purpose: trial.Observe, Of: like.Of, Keep: trial.FullObservation, Fresh: like.Fresh, Accepted: r.config.acceptedIn(like.Of.Name)}
	t.Source = trial.Source{Try: &try, Bugs: like.Bugs, Schedule: like.Schedule}
	x, err := r.runner.Run(t)
	if err != nil {
		return observation{}, err
	}
	if x.Observed.CannotStartTwice { // its warning names a line only if the run has call sites
		t.Keep, t.Fresh = t.Keep|trial.History|t.Of.Sites, true
		if again, err := r.runner.Run(t); err == nil && again.Observed.CannotStartTwice {
			x = again
		}
	}
	seen := observation{Observation: x.Observed, run: try.Run, outcome: x.Outcome}
	// A worker that has crashed cannot say that, and none knows what is accepted.
	seen.Failed = r.config.reportsAny(x.Outcome) || len(x.FailedControls) > 0
	return seen, nil
}
