package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
)

// ControlLogged asks whether processes log their programming errors without faults too, and warns of the others. A run that
// fails has no such question, because its report shows those lines already.
func ControlLogged(first RunResult, rerun Rerun) (RunResult, error) {
	q, out := first.Questions, first.Outcome
	if len(q.Logged) == 0 {
		return first, nil
	}
	control, err := rerun(Variation{WithoutFaults: true})
	if err != nil || !control.isComplete() {
		return first, err
	}
	out.Warnings = slices.Clip(out.Warnings)
	out.Warn(runchecks.WithoutUsualErrors(slices.Clone(q.Logged), control.Outcome.History)...)
	judge.Close(out, judge.Run{})
	return first, nil
}
