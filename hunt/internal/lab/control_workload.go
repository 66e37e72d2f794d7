package lab

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// workloadTries is how many runs may show that a workload's commands are right. The bug may strike in some of them too.
const workloadTries = 3

// controlWorkload lets a service be blamed for a call that has never succeeded, if that works without faults and with other timing.
func controlWorkload(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Saved != nil || judge.NeverWorked(out) == "" {
		return m.Result, nil
	}
	plan, err := r.withoutFaults(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	plan.Root = nil // the bug may have struck in a shared start-up
	for key := range uint64(workloadTries) {
		plan.Noise = scenarios.Noise{{Key: key + 1}}
		control, err := r.Outcome(m.Of.Trial(trial.Control, plan, 0))
		if err != nil || judge.ShowsWork(control, judge.NeverWorked(out)) {
			return m.Result, err
		}
	}
	judge.BlameWorkload(out)
	return m.Result, nil
}
