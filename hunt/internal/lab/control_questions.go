package lab

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// answering returns the follow-up that answers one of the questions which a run of real processes leaves open. The answers are
// part of its verdict, so control runs of other purposes get them too.
func answering(control scenarios.Control) func(*Runner, made) (trial.Result, error) {
	return func(r *Runner, m made) (trial.Result, error) {
		if m.Purpose == trial.Rerun || m.Result.Outcome == nil {
			return m.Result, nil
		}
		results := map[*outcome.Outcome]trial.Result{m.Result.Outcome: m.Result}
		counts, err := control(runResultOf(m.Result), func(v scenarios.Variation) (scenarios.RunResult, error) {
			x, err := r.Run(m.rerun(v))
			x.Variation = v
			results[x.Outcome] = x
			return runResultOf(x), err
		})
		return results[counts.Outcome], err
	}
}

func runResultOf(x trial.Result) scenarios.RunResult {
	return scenarios.RunResult{Outcome: x.Outcome, Questions: x.Questions, Variation: x.Variation}
}

// rerun returns the trial of a variation. Its result may replace the first, so it gets the same kind of process.
func (m made) rerun(v scenarios.Variation) trial.Trial {
	t := m.Trial
	if v.WithoutFaults {
		t = trial.Trial{Of: m.Of, Source: m.Source, Keep: trial.History | trial.Sample}
	}
	t.Keep &^= trial.Output // the user has seen that of the first run
	t.Purpose, t.Variation, t.Fresh = trial.Rerun, v, needsNewProcess(m.Trial) || m.isolated
	return t
}

// controlLogged can make a failure of a pass, so the worker has kept what a failure needs.
func controlLogged(r *Runner, m made) (trial.Result, error) {
	x, err := answering(scenarios.ControlLogged)(r, m)
	if m.Purpose != trial.Rerun && len(x.Questions.Logged) > 0 {
		x.DropIfPassed(m.Keep)
	}
	return x, err
}
