package hunt

import (
	"context"
	"io"
	"math"

	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// This file is the one adapter between the released API, which speaks of pools and requests, and trials.

func runnerOf(ctx context.Context, pool *worker.Pool) *lab.Runner {
	if pool == nil { // a caller needs none for work without runs, such as PlanOf without guests
		return lab.New(nil).Runner(ctx)
	}
	return pool.Lab.Runner(ctx)
}

// readBy returns the real files that the runs so far have read.
func readBy(pool *worker.Pool) []string { return pool.Inputs() }

// Replay runs a saved plan in a new process. Options says what to keep of the run; record is what the plan showed, or nil.
//
// Another engine, Go release or tier turns the same plan into a slightly different run. A finding from one of those is
// judged by its signature, and if the plan does not show that, its timing variants are tried.
//
// A plan of real processes whose faults no longer do what they did is never a pass.
func Replay(ctx context.Context, pool *worker.Pool, p *scenarios.Plan, record *Record, options worker.Request) (Replayed, error) {
	options.Fresh = true
	g := newRegression(p, record, nil, neighbors.Options{When: neighbors.IfDrifted, Effort: neighbors.OfShortTest})
	c, err := g.on(runnerOf(ctx, pool), worker.TrialOf(options)).check()
	return c.Replayed, err
}

// Replay runs the plan as the function Replay does, with what the file says about its finding.
func (r *Repro) Replay(ctx context.Context, pool *worker.Pool, options worker.Request) (Replayed, error) {
	return Replay(ctx, pool, r.Plan, r.record(), options)
}

// RunSeed makes the runs that a hunt makes for the seed of a request.
func (c *Config) RunSeed(s *scenarios.Scenario, q worker.Request) (seedRun, error) {
	first := worker.TrialOf(q)
	first.Of = trial.ProfileOf(s)
	r, err := newSeeds(c, runnerOf(context.Background(), c.Pool)).run(job{first: first})
	run := seedRun{Outcome: r.Outcome, Plan: r.Plan, Runs: 1 + r.Further, Nth: 1 + r.Further, Pattern: r.Pattern}
	if r.Pattern == patterns.Simple {
		run.Nth = 1
	}
	return run, err
}

// Runner carries out requests, several at a time: a worker.Pool, or who knows some of the answers already.
type Runner interface {
	Size() int
	Ask(worker.Request) (worker.Answer, error)
}

// foreign is a Runner as the workers of a lab, which then makes no run of its own.
type foreign struct{ Runner }

func (f foreign) Carry(o lab.Order) (x trial.Result, err error) {
	x.Answer, err = f.Ask(worker.RequestOf(o.Trial))
	return x, err
}

func (foreign) Abort()             {}
func (foreign) Aborted() bool      { return false }
func (foreign) Audits() bool       { return false }
func (foreign) Notices() io.Writer { return io.Discard }

// Search runs what a strategy asks for, with bugs switched on in the servers, until take says that it is enough. Take gets
// the outcomes in the order of the tries.
func Search(ctx context.Context, pool Runner, strategy search.Strategy, bugs []string, take func(search.Try, worker.Answer) (enough bool)) error {
	h := newHunt(Config{Bugs: bugs}, lab.New(foreign{pool}).Runner(ctx))
	w := h.workOf(strategy, math.MaxUint64, func(j *job) { j.first.Of = trial.ProfileOf(j.try.Scenario) }, func(j job, r seedResult) (bool, error) { return take(j.try, r.Answer), nil })
	w.keepsAll = true
	w.run = func(j job) (seedResult, error) {
		x, err := h.runner.Run(j.first.For(trial.Foreign))
		if j.first.Of.Processes && ctx.Err() != nil && trial.HaltOf(err) == trial.Interrupted { // the caller has ended the search
			err = errDropped
		}
		return seedResult{judgedRun: judgedRun{Answer: x.Answer}}, err
	}
	return h.execute(w)
}
