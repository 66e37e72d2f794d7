package campaign

import (
	"cmp"
	"errors"
	"maps"
	"sync"

	"github.com/zoobreak/zoobreak/internal/defaults"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/planner"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// seeds makes the runs that the planner asks for: for hunts, strategies, tests and single seeds alike. It is safe for concurrent use.
type seeds struct {
	config *Config

	drawing sync.Mutex // the functions with which a test draws need not be safe for that
	late    lateCheckpoints

	mu    sync.Mutex
	roots map[rootRun]func() (observation, error) // each makes its run once
}

// rootRun is an observing run.
type rootRun struct {
	scenario string
	planner.Run
}

func newSeeds(c *Config) *seeds {
	return &seeds{config: c, roots: map[rootRun]func() (observation, error){}}
}

// PlanOf returns the plan of the first run that a hunt makes for a seed of the scenario. With guests, that may take runs.
func PlanOf(pool *worker.Pool, s *scenarios.Scenario, seed scenarios.Seed) (*scenarios.Plan, error) {
	return newSeeds(&Config{Pool: pool}).firstPlan(s, worker.Request{Scenario: s.Name, Seed: seed})
}

func (r *seeds) firstPlan(s *scenarios.Scenario, q worker.Request) (*scenarios.Plan, error) {
	x := r.begin(job{scenario: s, request: q})
	t, _ := x.next()
	if x.err != nil {
		return nil, x.err
	}
	return r.draw(s, q, t)
}

// run makes the runs of a job's seed, up to the first that decides it, unless the seed goes on.
func (r *seeds) run(j job) (seedResult, error) {
	var runs []judgedRun
	x, decidedAfter := r.begin(j), 0
	for t, ok := x.next(); ok; t, ok = x.next() {
		if decidedAfter > 0 && t.OfRoot { // each seed of the root would repeat the same failure
			continue
		}
		run, err := x.judge(t, len(runs) == 0)
		if err != nil {
			x.err = err
			break
		}
		if runs = append(runs, run); r.config.decides(run, len(runs) == 1) {
			if decidedAfter = cmp.Or(decidedAfter, len(runs)); !r.config.goesOn(j.scenario, run) {
				break
			}
		}
		x.planner.Learn(t, private.Of(&run.Answer).Observed)
	}
	if x.err != nil && (decidedAfter == 0 || !stopped(x.err)) { // the end of a hunt's time must not lose a failure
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
	return result, nil
}

// plannedSeed is a seed whose runs are under way.
type plannedSeed struct {
	*seeds
	job
	planner  *planner.Planner
	observed []observation
	err      error // of a worker; it ends the seed
}

func (r *seeds) begin(j job) *plannedSeed {
	x := &plannedSeed{seeds: r, job: j}
	x.planner = planner.New(j.request.Seed.Root, x.outline)
	return x
}

// observesFirst reports whether a seed begins with an observing run, and so has several runs.
func (r *seeds) observesFirst(j job) bool {
	t, ok := r.begin(j).planner.Next()
	return ok && t.Purpose != planner.Search
}

// next returns the next run to judge, after it has made the observing runs that this aims by.
func (x *plannedSeed) next() (planner.Try, bool) {
	for {
		t, ok := x.planner.Next()
		if !ok || x.err != nil || t.Purpose == planner.Search {
			return t, ok && x.err == nil
		}
		var seen observation
		seen, x.err = x.observe(x.scenario, x.request, t)
		if x.err == nil {
			x.observed = append(x.observed, seen)
		}
		x.planner.Learn(t, seen.Observation)
	}
}

func (x *plannedSeed) outline(t planner.Try) (o planner.Outline) {
	isFirst := t.Pattern == "" && !t.OfRoot
	switch {
	case x.err != nil, !isFirst && !t.OfRoot && len(x.request.Seed.Branches) > 0: // a branch continues the first run only
	case isFirst && x.plan != nil:
		o.Exists = true
	case x.scenario.Test != nil:
		_, o, x.err = private.Of(&x.request).DrawInWorker(x.request, x.config.Pool, t)
	default:
		x.drawing.Lock()
		defer x.drawing.Unlock()
		o = private.Of(x.scenario).Outline(x.scenario, t)
	}
	return o
}

// judge makes a run of the seed. Only the first has the plan, the trace and the output that the job may ask for.
func (x *plannedSeed) judge(t planner.Try, isFirst bool) (run judgedRun, err error) {
	q := x.request
	run.Pattern = t.Pattern
	switch {
	case isFirst && x.plan != nil:
		run.Plan = x.plan
	case x.scenario.HasGuests(): // otherwise the worker draws the same plan, which is cheaper than sending it
		if run.Plan, err = x.draw(x.scenario, q, t); err != nil {
			return run, err
		}
		q.Plan, q.Bugs = run.Plan.Compact(), nil
		q.Shared = x.late.sharedBy(t.Pattern, run.Plan)
	}
	if !isFirst {
		q.Output, q.Trace, q.CrashPoints, q.States, q.Code = false, false, false, false, false
	}
	private.Of(&q).Purpose = planner.Search
	if run.Answer, err = x.ask(q); err == nil {
		run.Outcome, err = confirmDefects(x.config.Pool.RunFresh, q, run.Outcome, x.config.Accept)
	}
	return run, err
}

func (r *seeds) ask(q worker.Request) (worker.Answer, error) {
	a, err := r.config.Pool.Ask(q)
	if ran := private.Of(r.config).Ran; ran != nil && err == nil {
		ran(q)
	}
	return a, err
}

// draw returns the plan of a try that has one. A branch takes a run, and only a worker runs Go guests.
func (r *seeds) draw(s *scenarios.Scenario, q worker.Request, t planner.Try) (p *scenarios.Plan, err error) {
	if s.Test != nil || len(q.Seed.Branches) > 0 && s.HasInProcessGuests() {
		if p, _, err = private.Of(&q).DrawInWorker(q, r.config.Pool, t); p == nil && err == nil {
			err = errors.New("the worker of " + s.Name + " ended before it had drawn a plan")
		}
		return p, err
	}
	r.drawing.Lock()
	defer r.drawing.Unlock()
	if p, err = private.Of(&q).DrawTry(q, s, t); err != nil {
		return nil, &worker.RefusedError{Why: err.Error()}
	}
	return p, nil
}

// keptRoots is how many roots may lie between the seeds that are under way. An observation that is dropped too early only costs its run.
const keptRoots = 64

// observe returns what an observing run shows. It makes that run for the first seed that needs it.
func (r *seeds) observe(s *scenarios.Scenario, like worker.Request, t planner.Try) (observation, error) {
	key := rootRun{s.Name, t.Run}
	r.mu.Lock()
	if r.roots[key] == nil {
		maps.DeleteFunc(r.roots, func(old rootRun, _ func() (observation, error)) bool {
			return old.Seed+keptRoots*defaults.SeedsPerRoot < t.Seed
		})
		r.roots[key] = sync.OnceValues(func() (observation, error) { return r.runToObserve(s, like, t) })
	}
	observed := r.roots[key]
	r.mu.Unlock()
	return observed()
}

func (r *seeds) runToObserve(s *scenarios.Scenario, like worker.Request, t planner.Try) (observation, error) {
	q := worker.Request{Scenario: s.Name, Bugs: like.Bugs, Schedule: like.Schedule, Fresh: like.Fresh}
	p, err := r.draw(s, q, t)
	if err != nil {
		return observation{}, err
	}
	q.Plan, q.Bugs, private.Of(&q).Purpose = p.Compact(), nil, planner.Observe
	a, err := r.ask(q)
	if err == nil {
		a.Outcome, err = confirmDefects(r.config.Pool.RunFresh, q, a.Outcome, r.config.Accept)
	}
	if err != nil {
		return observation{}, err
	}
	seen := observation{private.Of(&a).Observed, t.Run, a.Outcome}
	seen.Failed = r.config.reportsAny(a.Outcome) // a worker that has crashed cannot say so, and none knows what is accepted
	return seen, nil
}
