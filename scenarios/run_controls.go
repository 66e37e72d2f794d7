package scenarios

import (
	"errors"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Questions are what one run of real processes cannot decide about itself. Each has a Control, which answers it with more runs.
type Questions struct {
	// Tasks are the exceptions in threads that are excused unless they need faults. HasFaults says that a fault may be why.
	Tasks     []string `json:"tasks,omitempty"`
	HasFaults bool     `json:"has_faults,omitempty"`
	// Cache is set if a run that passes has read a file that may contain a real time.
	Cache *SuspectCache `json:"cache,omitempty"`
	// Logged warns of the programming errors that a run without findings has logged after a fault.
	Logged []history.Warning `json:"logged,omitempty"`
}

// questionsOf returns those that the history of a complete run raises, before its verdict is settled.
func (b *binding) questionsOf(log *history.Log, v Variation) (q Questions) {
	if !b.kind.commands || b.kind.guests.HasInProcess() {
		return q
	}
	excusesThreads := b.plan.hasNoService() && !b.scenario.Settings.AllChecks
	q.Tasks, q.HasFaults = excusedTasks(log, v.Provoked, excusesThreads), len(b.plan.Faults) > 0
	q.Logged = runchecks.LoggedErrors(log)
	return q
}

// Variation is how a control run differs from the run of its plan.
type Variation struct {
	WithoutFaults bool `json:"without_faults,omitempty"`
	// Provoked are those of Questions.Tasks that the history does not excuse.
	Provoked []string `json:"provoked,omitempty"`
	// Checkout, if set, replaces that of the plan.
	Checkout *recorded.Checkout `json:"checkout,omitempty"`
}

// apply returns the plan to run.
func (v Variation) apply(p *Plan) *Plan {
	if !v.WithoutFaults && v.Checkout == nil {
		return p
	}
	varied := *p
	if v.WithoutFaults {
		varied.Faults, varied.Lasting = nil, nil
	}
	if v.Checkout != nil {
		varied.Checkout = v.Checkout
	}
	return &varied
}

// RunResult is a run as a Control sees it.
type RunResult struct {
	Outcome   *outcome.Outcome
	Questions Questions
	Variation Variation
}

// Rerun runs the same plan with a variation. A run without faults keeps its history, and any other what the first has kept.
type Rerun func(Variation) (RunResult, error)

// A Control answers one of the questions of a run, if it has that one. It returns the run that counts, even with an error.
type Control func(first RunResult, rerun Rerun) (RunResult, error)

var errUnclean = errors.New("guests of an earlier run remain in this process")

// runAndAnswer is for a direct call of Run. It has no runner to answer its questions, and must not pass where a hunt fails.
func runAndAnswer(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	var x RunResult
	o.Questions = &x.Questions
	x.Outcome, clean = Run(s, p, o)
	o.Judged, o.Debugging.Print = nil, nil
	rerun := func(v Variation) (again RunResult, _ error) {
		if !clean {
			return again, errUnclean
		}
		varied := o
		if v.WithoutFaults {
			varied = Options{History: true, Snapshots: o.Snapshots}
		}
		again.Variation, varied.Variation, varied.Questions = v, v, &again.Questions
		again.Outcome, clean = Run(s, p, varied)
		return again, nil
	}
	for _, control := range []Control{ControlTasks, ControlCache, ControlLogged} {
		x, _ = control(x, rerun) // clean reports the only error
	}
	return x.Outcome, clean
}
