package hunt

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// lag is how many tries a strategy is ahead of what it has learnt. It is the same whatever the number of
// workers, so that the tries are, too.
const lag = 16

// workOf returns the jobs of a strategy's first tries, which prepare completes. The strategy learns of each when it is taken.
func (h *hunt) workOf(strategy search.Strategy, tries uint64, prepare func(*job), take func(job, seedResult) (bool, error)) work {
	type lesson struct {
		try  search.Try
		seen search.Seen
	}
	lessons := make(chan lesson, lag)
	w := work{mostAhead: lag - 1}
	w.jobs = func(ctx context.Context) iter.Seq[job] {
		return func(yield func(job) bool) {
			for n := range tries {
				if n >= lag {
					select {
					case l := <-lessons:
						strategy.Learn(l.try, l.seen)
					case <-ctx.Done():
						return
					}
				}
				j := job{try: strategy.Next(n)}
				prepare(&j)
				if !yield(h.withTrial(j)) {
					return
				}
			}
		}
	}
	w.take = func(j job, r seedResult) (bool, error) {
		enough, err := take(j, r)
		lessons <- lesson{j.try, h.lessonOf(*cmp.Or(r.First, &r.Answer))}
		return enough, err
	}
	return w
}

// withTrial completes the job of a try. The bugs of the search travel beside those of the scenario, so that a runner knows
// a plan again under other bugs; one that was made of an earlier plan has both already.
func (h *hunt) withTrial(j job) job {
	t, first := j.try, &j.first
	plan := *t.Plan
	plan.Bugs = slices.DeleteFunc(slices.Clone(plan.Bugs), func(bug string) bool { return slices.Contains(h.Bugs, bug) })
	t.Plan.Bugs = slices.Concat(plan.Bugs, h.Bugs)
	first.Plan, first.Bugs, first.Schedule = plan.Compact(), h.Bugs, h.Schedule
	atPoints := len(t.Scenario.Faults.Points) > 0
	first.Keep = trial.Sample | trial.States | trial.Code.If(h.Code != nil) | first.Of.Timeline
	first.Keep |= trial.Trace.If(t.Sweep && !atPoints) | trial.CrashPoints.If(t.Sweep && atPoints)
	j.plan, j.outline = t.Plan, t.Plan
	return j
}

// lessonOf returns what a strategy learns of a run.
func (h *hunt) lessonOf(a trial.Answer) search.Seen {
	out := a.Outcome
	seen := search.Seen{Events: out.Events, Ops: out.Ops, Ready: clock.Span(out.Start.ReadyNS), Marks: out.Marks, States: a.States, Points: points(out.Records)}
	for _, c := range out.CrashPoints {
		seen.Reached = append(seen.Reached, search.Reached(c))
	}
	if h.Code != nil {
		seen.Code = h.Code.Features(a.Code)
	}
	return seen
}

// points are the disk operations and messages of servers in a trace.
func points(trace []TraceEvent) (all []search.Point) {
	for _, e := range trace {
		host := e.Disk
		if e.Packet.Bytes > 0 {
			host = e.Packet.To
		}
		var server int
		if n, _ := fmt.Sscanf(host, "10.0.0.%d", &server); n == 1 {
			all = append(all, search.Point{Server: server, At: clock.Span(e.At) + 1000}) // the trace is to the microsecond: just behind it
		}
	}
	return all
}

// Search runs what a strategy asks for, with bugs switched on in the servers, until take says that it is enough. Take gets
// the outcomes in the order of the tries.
func Search(ctx context.Context, workers lab.Workers, strategy search.Strategy, bugs []string, take func(search.Try, trial.Answer) (enough bool)) error {
	h := newHunt(Config{Bugs: bugs}, lab.New(workers).Runner(ctx))
	prepare := func(j *job) { j.first.Of = trial.ProfileOf(j.try.Scenario) }
	w := h.workOf(strategy, math.MaxUint64, prepare, func(j job, r seedResult) (bool, error) { return take(j.try, r.Answer), nil })
	w.keepsAll = true
	w.run = func(j job) (seedResult, error) {
		x, err := h.runner.Run(j.first.For(trial.Search))
		if j.first.Of.Processes && ctx.Err() != nil && trial.HaltOf(err) == trial.Interrupted { // the caller has ended the search
			err = errDropped
		}
		return seedResult{judgedRun: judgedRun{Answer: x.Answer}}, err
	}
	return h.execute(w)
}
