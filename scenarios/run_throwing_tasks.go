package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A Java task that only throws an AssertionError may test how its pool survives that. It may also be a callback that must
// never run. The first kind runs without faults too.

// runAndCompareTasks runs a plan of real processes. If such a task has run only because of the faults, it runs the plan again,
// with a history that does not excuse the task. So a later judgment of that history needs no control run.
func runAndCompareTasks(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	var places []string
	first := o.beforeVerdict(func(log *history.Log) { places = throwingTasks(log) })
	compares := func() bool { return len(places) > 0 && len(p.Faults) > 0 }
	first.Judged = func(out *outcome.Outcome) {
		if !compares() {
			o.judged(out)
		}
	}
	if out, clean = runAndReadLogs(s, p, first); !compares() {
		return out, clean
	}
	var provoked []string
	if clean {
		provoked, clean = absentWithoutFaults(s, p, places, o)
	}
	if len(provoked) == 0 || !clean {
		o.judged(out)
		return out, clean
	}
	return runAndReadLogs(s, p, o.beforeVerdict(func(log *history.Log) {
		for i, c := range log.End.BackgroundCrashes {
			log.End.BackgroundCrashes[i].OnPurpose = c.OnPurpose && !slices.Contains(provoked, c.Failure.Place)
		}
	}))
}

// absentWithoutFaults returns those of the tasks that a complete run without the plan's faults lacks.
func absentWithoutFaults(s *Scenario, p *Plan, places []string, o Options) (absent []string, clean bool) {
	calm := *p
	calm.Faults, calm.Lasting = nil, nil
	_, clean = runOnce(s, &calm, Options{Snapshots: o.Snapshots}.beforeVerdict(func(log *history.Log) {
		usual := throwingTasks(log)
		absent = slices.DeleteFunc(slices.Clone(places), func(place string) bool { return slices.Contains(usual, place) })
	}))
	return absent, clean
}

// throwingTasks returns their places.
func throwingTasks(log *history.Log) (places []string) {
	for _, c := range log.End.BackgroundCrashes {
		if c.OnPurpose {
			places = append(places, c.Failure.Place)
		}
	}
	return places
}

// beforeVerdict returns options that also give a function the history of a run that has reached its end.
func (o Options) beforeVerdict(look func(*history.Log)) Options {
	second := o.Second
	o.Second = func(s *Scenario, p *Plan, log *history.Log, out *outcome.Outcome) {
		if look(log); second != nil {
			second(s, p, log, out)
		}
	}
	return o
}
