package campaign

import (
	"context"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign/internal/dispatch"
)

// scheduler starts the runs of a hunt's seeds, no more at a time than there are workers, in the order that package dispatch
// chooses. Every job that it announces gets a result, which is errDropped if the run did not start.
type scheduler struct {
	hunt  *hunt
	began time.Time
	jobs  chan job // in the order of the seeds; its room bounds how far runs get ahead of the slowest
	free  chan int // the workers without a run

	waiting map[int]waitingJob // by its number in the queue

	mu      sync.Mutex // runs that end use these too
	queue   *dispatch.Queue
	firstOf map[sighting]int // the lowest number of a run of guests that has shown it

	firstTook, latestTook time.Duration // the real time of the first run that ended, and of the latest after it
}

// sighting is a signature in the scenarios that expect it, or in the others.
type sighting struct {
	signature string
	expected  bool
	follows   bool // it is listed under another finding
}

type waitingJob struct {
	job
	run func() result
}

// schedule starts runs until the seeds or the time are used up, or ctx ends. It returns their jobs in the order of the seeds.
func (h *hunt) schedule(ctx context.Context, began time.Time) <-chan job {
	workers := h.Pool.Size()
	s := &scheduler{hunt: h, began: began, free: make(chan int, workers), waiting: map[int]waitingJob{}, queue: dispatch.New(workers), firstOf: map[sighting]int{}}
	room := 4 * workers
	if workers > 1 && slices.ContainsFunc(h.Scenarios, realProcesses) {
		room += s.queue.MaxAhead()
	}
	s.jobs = make(chan job, room)
	for worker := range workers {
		s.free <- worker
	}
	go s.run(ctx)
	return s.jobs
}

// runs yields the runs of the hunt's shard, in order.
func (h *hunt) runs(yield func(*scenarios.Scenario, scenarios.Seed) bool) {
	for seed := range h.seeds().All() {
		for _, s := range h.Scenarios {
			if h.Shard.has(seed.Root-h.From) && !yield(s, seed) {
				return
			}
		}
	}
}

func (s *scheduler) run(ctx context.Context) {
	defer close(s.jobs)
	defer s.dropWaiting()
	next, stop := iter.Pull2(s.hunt.runs)
	defer stop()
	for {
		var worker int
		select {
		case worker = <-s.free:
		case <-ctx.Done():
		}
		late := s.timeIsUp() // a run for which there was time starts, however long its plan takes
		for ctx.Err() == nil && !late && s.wantsMore() {
			scenario, seed, ok := next()
			if !ok {
				break
			}
			s.add(scenario, seed)
		}
		if ctx.Err() != nil || !s.start(worker, late) {
			return
		}
	}
}

// timeIsUp reports whether it is too late to start a run. A hunt of real processes that has found nothing ends with control runs,
// which take about as long as its first run did, and must end before its deadline too. They get at most half of its time.
// The first run always starts: on a busy machine, the canary alone can use up the time.
func (s *scheduler) timeIsUp() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.hunt.For
	if s.hunt.limited && len(s.firstOf) == 0 {
		last -= min(max(0, s.firstTook+s.latestTook-overtime(last)), last/2)
	}
	return s.hunt.For > 0 && s.queue.Started() > 0 && time.Since(s.began) > last
}

func (s *scheduler) noteTime(took time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.firstTook == 0 {
		s.firstTook = took
	} else {
		s.latestTook = took
	}
}

// wantsMore reports whether to add a job. Adding must not block while others wait, because the hunt may be waiting for one of those.
func (s *scheduler) wantsMore() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.queue.Len() == 0 || s.queue.WantsMore() && len(s.jobs) < cap(s.jobs) && !s.shortOfTime()
}

// shortOfTime reports whether the waiting runs would take over half of the time that is left. A hunt counts no run after the first
// that it has left out, so its last runs start in order. It must be called with s.mu held.
func (s *scheduler) shortOfTime() bool {
	used := time.Since(s.began)
	perRun := used / time.Duration(max(1, s.queue.Started()))
	return s.hunt.For > 0 && used+2*perRun*time.Duration(s.queue.Len()) > s.hunt.For
}

func (s *scheduler) add(scenario *scenarios.Scenario, seed scenarios.Seed) {
	j, request := s.hunt.job(scenario, seed)
	j.result = make(chan result, 1)
	var startup dispatch.Startup
	if j.plan != nil && j.plan.Root != nil {
		startup = dispatch.Startup{Scenario: scenario.Name, Root: j.plan.Root.Noise}
	}
	s.mu.Lock()
	number := s.queue.Add(startup)
	s.mu.Unlock()
	s.waiting[number] = waitingJob{j, s.hunt.Journal.prepare(seedRunner{s.hunt.runner, &s.hunt.Config}, request)}
	s.jobs <- j
}

// start starts a run, and reports whether there was one. If it is late, only runs that precede a started one start, so that
// every run that was made is counted.
func (s *scheduler) start(worker int, late bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.queue.Len() == 0 || late && s.queue.Started() == s.queue.First() {
		return false
	}
	if s.shortOfTime() {
		s.queue.Hurry(s.queue.First() + 1)
	}
	number := s.queue.Next(worker)
	j := s.waiting[number]
	delete(s.waiting, number)
	go func() {
		began := time.Now()
		r := j.run()
		s.noteTime(time.Since(began))
		r.release = sync.OnceFunc(func() { s.free <- worker })
		if failed := j.scenario.HasGuests() && r.err == nil && len(r.Outcome.Findings()) > 0; !failed || !s.noteFailure(number, r) {
			r.release()
		}
		j.result <- r
	}()
	return true
}

// noteFailure hurries the runs before a new finding, because it is reported only after them. It reports whether the run keeps its worker
// until it is taken: it may end the hunt, and the finding would otherwise wait for a run that is of no use.
func (s *scheduler) noteFailure(number int, r result) (keepsWorker bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isNew, ahead := false, s.queue.First() < number
	for _, f := range r.Outcome.Findings() {
		key := sighting{f.Signature, slices.Contains(s.hunt.Expected[r.Outcome.Scenario], f.Rule), f.Follows.Rule != ""}
		if first, known := s.firstOf[key]; !known || number < first {
			s.firstOf[key], isNew = number, true
		}
	}
	if isNew {
		s.queue.Hurry(number)
	} else { // only the first run of a finding gives its timeline, and hundreds of outcomes may wait to be taken
		r.Outcome.Plan, r.Outcome.History = nil, nil
	}
	return isNew && !ahead && !s.hunt.KeepGoing
}

func (s *scheduler) dropWaiting() {
	for _, j := range s.waiting {
		j.result <- result{err: errDropped}
	}
}
