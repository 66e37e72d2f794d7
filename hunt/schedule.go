package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// work is what the one loop of hunts, strategies and tests is given.
type work struct {
	jobs func(context.Context) iter.Seq[job] // they must stop waiting for results when the context ends
	run  func(job) (seedResult, error)
	take func(job, seedResult) (enough bool, _ error)

	mostAhead int  // if set, the next job is asked for only while no more are untaken, unless none waits for a worker
	keepsAll  bool // every outcome keeps its history
}

// execute keeps the workers busy, and has the results taken in the order of the jobs, up to the first that is missing. Unless that is
// for a real error, a later finding is too valuable to drop, even if its own seed is unfinished.
func (h *hunt) execute(w work) error {
	running, stop := context.WithCancel(h.runner.Context())
	defer stop()
	var err error
	enough, salvages := false, false
	for j := range h.schedule(running, w) { // it drains what was under way
		r := <-j.result
		if !enough && err == nil {
			if enough, err = h.deliver(w, j, r); enough || err != nil {
				stop()
			}
			salvages = err == errDropped || trial.HaltOf(err) != 0
			if r.err == nil {
				r.release()
				continue
			}
		}
		if salvages && r.Outcome != nil && h.reportsAny(r.Outcome) {
			_, _ = w.take(j, r.seedResult) // after an error it is left out, like the seeds before it
		}
	}
	if err == errDropped {
		return nil
	}
	return err
}

func (h *hunt) deliver(w work, j job, r result) (enough bool, err error) {
	if err = h.Journal.keep(r); err == nil {
		enough, err = w.take(j, r.seedResult)
	} else if j.try.By != "" && err != errDropped {
		err = fmt.Errorf("%s, %s: %w", j.first.Of.Name, j.try.By, err)
	}
	if enough && h.stuck() {
		h.runner.Abort() // what else is under way would only take its seconds as well
	}
	return enough, err
}

// scheduler starts the jobs of a hunt, no more at a time than there are workers, in the order that package dispatch
// chooses. Every job that it announces gets a result, which is errDropped if the run did not start.
type scheduler struct {
	hunt *hunt
	work work
	jobs chan job // in the order of the seeds; its room bounds how far runs get ahead of the slowest
	free chan int // the workers without a run

	waiting map[int]waitingJob // by its number in the queue

	mu      sync.Mutex // runs that end use these too
	queue   *runQueue
	firstOf map[sighting]int // the lowest number of a run that has shown it

	firstTook, latestTook time.Duration // the real time of the first run that ended, and of the latest after it
}

// sighting is a signature in the scenarios that expect it, or in the others.
type sighting struct {
	findingKey
	expected bool
	follows  bool // it is listed under another finding
}

type waitingJob struct {
	job
	run func() result
}

// schedule starts runs until the seeds or the time are used up, or ctx ends. It returns their jobs in the order of the seeds.
func (h *hunt) schedule(ctx context.Context, w work) <-chan job {
	workers := h.runner.Size()
	s := &scheduler{hunt: h, work: w, free: make(chan int, workers), queue: newRunQueue(workers)}
	s.waiting, s.firstOf = map[int]waitingJob{}, map[sighting]int{}
	room := 4 * workers
	if workers > 1 { // for the runs that share a start-up
		room += s.queue.MaxAhead()
	}
	s.jobs = make(chan job, cmp.Or(w.mostAhead, room))
	for worker := range workers {
		s.free <- worker
	}
	go s.run(ctx)
	return s.jobs
}

func (s *scheduler) run(ctx context.Context) {
	defer close(s.jobs)
	defer s.dropWaiting()
	next, stop := iter.Pull(s.work.jobs(ctx))
	defer stop()
	for {
		var worker int
		select {
		case worker = <-s.free:
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return
		}
		late := s.timeIsUp() // a run for which there was time starts, however long its plan takes
		for !late && s.wantsMore() {
			j, ok := next()
			if !ok {
				break
			}
			s.add(j)
		}
		if !s.start(worker, late) {
			return
		}
	}
}

var errDropped = errors.New("the search ended before this run began")

func (s *scheduler) dropWaiting() {
	for _, j := range s.waiting {
		j.result <- result{err: errDropped}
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
	return s.hunt.For > 0 && s.queue.Started() > 0 && s.hunt.clock.used() > last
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
	used := s.hunt.clock.used()
	perRun := used / time.Duration(max(1, s.queue.Started()))
	return s.hunt.For > 0 && used+2*perRun*time.Duration(s.queue.Len()) > s.hunt.For
}

func (s *scheduler) add(j job) {
	j.result = make(chan result, 1)
	var startup startupKey
	if j.outline != nil && j.outline.Root != nil {
		startup = startupKey{Scenario: j.first.Of.Name, Root: j.outline.Root.Noise}
	}
	s.mu.Lock()
	number := s.queue.Add(startup)
	s.mu.Unlock()
	s.waiting[number] = waitingJob{j, s.hunt.Journal.prepare(j, s.work.run)}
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
		if failed := !s.work.keepsAll && r.err == nil && len(r.Outcome.Findings()) > 0; !failed || !s.noteFailure(number, r) {
			r.release()
		}
		j.result <- r
	}()
	return true
}

// noteFailure hurries the runs before a new finding, because it is reported only after them. It reports whether the run keeps its worker
// until it is taken: the hunt then ends or shrinks the finding, which must not wait for the runs of a later seed.
func (s *scheduler) noteFailure(number int, r result) (keepsWorker bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isNew, ahead := false, s.queue.First() < number
	for _, f := range r.Outcome.Findings() {
		key := sighting{keyOf(f), slices.Contains(s.hunt.Expected[r.Outcome.Scenario], f.Rule), f.Follows.Rule != ""}
		if first, known := s.firstOf[key]; !known || number < first {
			s.firstOf[key], isNew = number, true
		}
	}
	if isNew {
		s.queue.Hurry(number)
	} else { // only the first run of a finding gives its timeline, and hundreds of outcomes may wait to be taken
		r.Outcome.Plan, r.Outcome.History = nil, nil
	}
	return isNew && !ahead
}
