package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// A Java task that only throws an AssertionError may test how its pool survives that. It may also be a callback that must
// never run. The first kind runs without faults too. Likewise, an existing test may let a thread die on purpose, or in its
// teardown, and passes all the same outside the simulator.

// ControlTasks asks whether such an exception needs the faults. If so, it runs the plan again with a history that
// does not excuse it. So a later check of that history needs no control run.
func ControlTasks(first RunResult, rerun Rerun) (RunResult, error) {
	if len(first.Questions.Tasks) == 0 || !first.Questions.HasFaults {
		return first, nil
	}
	control, err := rerun(Variation{WithoutFaults: true})
	if err != nil || !control.isComplete() {
		return first, err
	}
	isUsual := func(name string) bool { return slices.Contains(control.Questions.Tasks, name) }
	v := first.Variation
	v.Provoked = slices.DeleteFunc(slices.Clone(first.Questions.Tasks), isUsual)
	if len(v.Provoked) == 0 {
		return first, nil
	}
	again, err := rerun(v)
	if err != nil {
		return first, err
	}
	return again, nil
}

// isComplete reports whether a run that keeps its history has reached its end.
func (a RunResult) isComplete() bool {
	return a.Outcome.History != nil && a.Outcome.History.End.Complete()
}

// excusedTasks marks those exceptions in a history that are not known to be provoked, and returns their names.
func excusedTasks(log *history.Log, provoked []string, excusesThreads bool) (names []string) {
	mark := func(c *recorded.BackgroundCrash) {
		name := c.Failure.Exception + " in " + c.Failure.Place
		isProvoked := slices.Contains(provoked, name)
		c.OnPurpose, c.Usual = c.OnPurpose && !isProvoked, excusesThreads && c.Command == "" && !isProvoked
		if c.OnPurpose || c.Usual {
			names = append(names, name)
		}
	}
	for i := range log.End.BackgroundCrashes {
		mark(&log.End.BackgroundCrashes[i])
	}
	for i := range log.End.ProvokedCrashes {
		if c := &log.End.ProvokedCrashes[i]; c.Part != "" && c.Part != recorded.MainThread && c.Part != recorded.TestBody {
			mark(&c.BackgroundCrash)
		}
	}
	return names
}
