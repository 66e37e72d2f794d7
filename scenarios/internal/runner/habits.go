package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

const (
	// A run waits out a long backoff only until it has had so many further operations. A loop without a pause would otherwise
	// fill a gigabyte. The second limit is for the engine rule ShortPatience.
	affordableOps, cheapOps = 100_000, 20_000
	// writerStart is how long programs may need to follow the background writer when that goes on.
	writerStart = 2 * time.Second
)

// awaitsHabits reports whether the run has yet to learn habits, or to wait for them.
func (w *world) awaitsHabits() bool { return w.plan.Habits != nil && habits.EndOfWait(w.log) == nil }

// awaitHabits lets the whole load go on: all programs, and the background writer.
func (w *world) awaitHabits() (err error) {
	if !w.awaitsHabits() {
		return nil
	}
	since, load := w.now(), w.writers.resume()
	times := habits.Times{Recovery: properties.UsualRecovery(w.session())}
	if w.plan.Habits.LearnUntil > 0 {
		err = w.showHabits(load)
	} else {
		times, err = w.awaitReturnOfHabits(load, times)
	}
	if err != nil {
		return err
	}
	load.stop()
	if err := w.awaitRelapses(); err != nil {
		return err
	}
	w.log.Fact(times.Fact(since, w.now()))
	w.stopContenders()
	return nil
}

// showHabits runs for as long as it takes to learn them, if that is affordable.
func (w *world) showHabits(load *steadyWrites) error {
	since, armed, long, ops := w.now(), w.sim.ArmedAt(), habits.LongLearning, len(w.log.Ops)
	if w.plan.Rules.ShortPatience {
		long = habits.FormerLongLearning
	}
	err := load.pass(max(habits.LeastLearning, armed.Add(time.Duration(w.plan.Habits.LearnUntil)).Sub(since)))
	expectedOps := float64(len(w.log.Ops)-ops) * long.Seconds() / w.now().Sub(since).Seconds()
	isAffordable := w.plan.Rules.ShortPatience || expectedOps < affordableOps
	if left := since.Add(long).Sub(w.now()); err == nil && left > 0 && isAffordable && w.traffic().HasSeldomWork(since.Add(writerStart)) {
		err = load.pass(left)
	}
	return err
}

// awaitReturnOfHabits returns the times with the patience that the run has had.
func (w *world) awaitReturnOfHabits(load *steadyWrites, times habits.Times) (habits.Times, error) {
	since, ops, least := w.now(), len(w.log.Ops), w.patienceWith(0)
	for {
		times.Patience = w.patienceForHabits(len(w.log.Ops) - ops)
		if !w.traffic().Pending(w.plan.Habits.For, times) {
			w.recordWaiters(since, least)
			return times, nil
		}
		if err := load.pass(max(awaitStep, min(w.now().Sub(since)/2, least/2))); err != nil {
			return times, err
		}
	}
}

// patienceWith returns how long a program may take to work again after the faults, if it may rest for a time after an error.
func (w *world) patienceWith(backoff time.Duration) time.Duration {
	outage := max(0, w.plan.Duration-w.scenario.Backoff) // the time to converge has the rest
	return properties.Patience(&recorded.Wait{Converge: w.convergeTime(false), Backoff: backoff}, outage)
}

// patienceForHabits adds the usual pause of the slowest habit, which may follow a backoff. Ops are those of the wait so far.
func (w *world) patienceForHabits(ops int) time.Duration {
	switch {
	case !w.plan.Rules.ShortPatience && ops < affordableOps:
		var gap clock.Span
		for _, h := range w.plan.Habits.For {
			gap = max(gap, h.Gap)
		}
		return w.patienceWith(held.LongBackoff + time.Duration(gap))
	case ops < cheapOps:
		return w.patienceWith(held.LongBackoff)
	}
	return w.patienceWith(0)
}

// awaitRelapses gives a condition that has turned false during the wait its usual time to come to hold. It ends as soon as
// all hold, because the writer has stopped, and a run that learns habits would miss those that follow it.
func (w *world) awaitRelapses() error {
	if w.scenario.Properties == nil || w.plan.Rules.ShortPatience {
		return nil
	}
	remaining := func() time.Duration { return w.scenario.Properties.RemainingForRelapses(w.look().sorted, w.now()) }
	since := w.now()
	for end := since.Add(remaining()); w.now() < end && remaining() > 0; {
		if err := w.pass(min(max(awaitStep, w.now().Sub(since)), end.Sub(w.now()))); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) traffic() *habits.Traffic {
	if w.plan.Rules.ShortPatience {
		return habits.ObserveFormerly(w.look().sorted, w.scenario.Roles, w.now())
	}
	return habits.Observe(w.look().sorted, w.scenario.Roles, w.now())
}

// observeHabits adds the habits that the run has learned, or else the classes that have come back before a program was stopped.
func (w *world) observeHabits(log *history.Log, o *patterns.Observation) {
	switch end := habits.EndOfWait(log); {
	case end != nil && w.plan.Habits.LearnUntil > 0:
		o.Habits = habits.Observe(log, w.scenario.Roles, end.At).Learn(end.Guest.Since.Add(writerStart))
		o.FiniteCalls = silence.FiniteCalls(log, end)
	case end == nil && w.options.Observing.Resumed:
		o.Resumed = habits.Observe(log, w.scenario.Roles, w.firstStop).Resumed(properties.UsualRecovery(w.session()))
		if len(w.scenario.GuestChecks.Writes) > 0 { // the writer has ended, and so may the reactions to it
			o.Resumed.Watched = 0
		}
	}
}

// staggeredStart starts a client later than the others.
type staggeredStart struct{ client *guestClient }

// Fire implements kernel.Handler.
func (s staggeredStart) Fire(int32, uint64) { s.client.Restart() }

// steadyWrites is the background writer after the faults. It plans its changes in batches, because most waits are short.
type steadyWrites struct {
	*writers
	first        int // the index of its first process among the writer's
	since, until clock.Instant
}

// pause returns the time between two of its bursts. A long wait has fewer, because they would be most of its cost.
func (s *steadyWrites) pause() time.Duration {
	if s.until.Sub(s.since) > habits.UsualLearning {
		return 2 * time.Second
	}
	return 400 * time.Millisecond
}

func (ws *writers) resume() *steadyWrites {
	return &steadyWrites{writers: ws, first: len(ws.started), since: ws.w.now(), until: ws.w.now()}
}

// pass is world.pass with changes during all of that time.
func (s *steadyWrites) pass(d time.Duration) error {
	if end := s.w.now().Add(d); end > s.until && len(s.w.scenario.GuestChecks.Writes) > 0 {
		var bursts []clock.Instant
		for end = end.Add(2*end.Sub(s.since) + writerStart); s.until < end; s.until = s.until.Add(s.pause()) {
			bursts = append(bursts, s.until.Add(s.pause()/2))
		}
		s.run(bursts)
	}
	return s.w.pass(d)
}

func (s *steadyWrites) stop() {
	for _, p := range s.started[s.first:] {
		p.Kill()
	}
}
