package campaign

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/search"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// lag is how many tries a strategy is ahead of what it has learnt. It is the same whatever the number of
// workers, so that the tries are, too.
const lag = 16

// Runner carries out requests, several at a time: a worker.Pool, or who knows some of the answers already.
type Runner interface {
	Size() int
	Ask(worker.Request) (worker.Answer, error)
}

// Search runs what a strategy asks for, with bugs switched on in the servers, until take says that it is enough. Take gets
// the outcomes in the order of the tries.
func Search(ctx context.Context, pool Runner, strategy search.Strategy, bugs []string, take func(search.Try, worker.Answer) (enough bool)) error {
	h := &hunt{Config: Config{Bugs: bugs}}
	w := h.workOf(strategy, math.MaxUint64, func(*job) {}, func(j job, r seedResult) bool { return take(j.try, r.Answer) })
	w.workers, w.keepsAll = pool.Size(), true
	w.run = func(j job) (r seedResult, err error) {
		r.Answer, err = pool.Ask(j.request)
		return r, err
	}
	return h.execute(ctx, time.Now(), w)
}

// workOf returns the jobs of a strategy's first tries, which prepare completes. The strategy learns of each when it is taken.
func (h *hunt) workOf(strategy search.Strategy, tries uint64, prepare func(*job), take func(job, seedResult) bool) work {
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
				j.scenario = j.try.Scenario
				prepare(&j)
				if !yield(h.withRequest(j)) {
					return
				}
			}
		}
	}
	w.take = func(j job, r seedResult) bool {
		enough := take(j, r)
		lessons <- lesson{j.try, h.lessonOf(*cmp.Or(r.First, &r.Answer))}
		return enough
	}
	return w
}

// withRequest completes the job of a try. The bugs of the search travel beside those of the scenario, so that a runner knows
// a plan again under other bugs; one that was made of an earlier plan has both already.
func (h *hunt) withRequest(j job) job {
	t, q := j.try, &j.request
	plan := *t.Plan
	plan.Bugs = slices.DeleteFunc(slices.Clone(plan.Bugs), func(bug string) bool { return slices.Contains(h.Bugs, bug) })
	t.Plan.Bugs = slices.Concat(plan.Bugs, h.Bugs)
	q.Scenario, q.Plan, q.Bugs, q.Schedule = t.Scenario.Name, plan.Compact(), h.Bugs, h.Schedule
	q.Sample, q.States, q.Trace, q.Code, q.HistoryOfFailure = true, true, t.Sweep, h.Code != nil, realProcesses(t.Scenario)
	if t.Sweep && len(t.Scenario.Faults.Points) > 0 {
		q.Trace, q.CrashPoints = false, true
	}
	j.plan, j.outline = t.Plan, t.Plan
	return j
}

// lessonOf returns what a strategy learns of a run.
func (h *hunt) lessonOf(a worker.Answer) search.Seen {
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
