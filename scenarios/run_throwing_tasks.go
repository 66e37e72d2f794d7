package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// A Java task that only throws an AssertionError may test how its pool survives that. It may also be a callback that must
// never run. The first kind runs without faults too.

// ControlTasks asks whether such a task has run only because of the faults. If so, it runs the plan again with a history that
// does not excuse the task. So a later check of that history needs no control run.
func ControlTasks(first RunResult, rerun Rerun) (RunResult, error) {
	if len(first.Questions.Tasks) == 0 || !first.Questions.HasFaults {
		return first, nil
	}
	control, err := rerun(Variation{WithoutFaults: true})
	if err != nil || !control.isComplete() {
		return first, err
	}
	isUsual := func(place string) bool { return slices.Contains(control.Questions.Tasks, place) }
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

// excusedTasks withdraws the excuse of the provoked tasks in a history, and returns the places of the others.
func excusedTasks(log *history.Log, provoked []string) (places []string) {
	for i := range log.End.BackgroundCrashes {
		c := &log.End.BackgroundCrashes[i]
		c.OnPurpose = c.OnPurpose && !slices.Contains(provoked, c.Failure.Place)
		if c.OnPurpose {
			places = append(places, c.Failure.Place)
		}
	}
	return places
}
