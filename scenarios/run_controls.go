package scenarios

import (
	"errors"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// openPointsOf returns those that the history of a run shows, before its verdict is settled.
func (b *binding) openPointsOf(log *history.Log, v Variation) (open judge.OpenPoints) {
	open.EndedEarly = !log.End.Complete()
	if open.EndedEarly || !b.kind.guestClients && !b.kind.commands {
		return open
	}
	if len(b.plan.Faults) > 0 {
		open.Repeats = programs.FinalRepeats(log)
	} else {
		open.PeakWrites = programs.PeakWrites(log)
	}
	if !b.kind.commands || b.kind.guests.HasInProcess() {
		return open
	}
	excusesThreads := b.plan.hasNoService() && !b.scenario.Settings.AllChecks
	open.Tasks, open.HasFaults = excusedTasks(log, v.Provoked, excusesThreads), len(b.plan.Faults) > 0
	open.Logged = runchecks.LoggedErrors(log)
	return open
}

// Variation is how a control run of the stage judge.OfEveryRun differs from the run of its plan.
type Variation struct {
	WithoutFaults bool `json:"without_faults,omitempty"`
	// Provoked are the exceptions in threads that the history does not excuse.
	Provoked []string `json:"provoked,omitempty"`
	// Checkout, if set, replaces that of the plan.
	Checkout *recorded.Checkout `json:"checkout,omitempty"`
	// Repeats, if set, keeps all programs running for long after the faults. So many repeats of one write at the end are a finding.
	Repeats int `json:"repeats,omitempty"`
}

// VariationFor returns the one that answers a question of that stage.
func VariationFor(q judge.Question) Variation {
	isCalm := q.Change == judge.NoFaults || q.Change == judge.CalmAsLong || q.Change == judge.FirstStart
	return Variation{WithoutFaults: isCalm, Provoked: q.Provoked, Checkout: q.Checkout, Repeats: q.Repeats}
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

// isWhole is false for a run that is stopped on purpose, or ends by erasing its servers.
func (o Options) isWhole() bool {
	return o.Until == 0 && o.Look == nil && o.Debugging.StopAt == 0 && !o.EraseData
}

var errUnclean = errors.New("guests of an earlier run remain in this process")

// runAndAnswer is for a direct call of Run. It has no runner to answer the judge, and must not pass where a hunt fails.
func runAndAnswer(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	// Go functions may leave this process unfit for another run, so only a hunt follows up on their writes.
	first := judge.Subject{IsWhole: o.isWhole() && !s.HasInProcessGuests()}
	o.Open = &first.Open
	first.Outcome, clean = Run(s, p, o)
	o.Judged, o.Debugging.Print = nil, nil
	c, _ := judge.Ask(first, judge.OfEveryRun, func(q judge.Question) (a judge.Answer, _ error) { // clean reports the only error
		if !clean {
			return a, errUnclean
		}
		varied, v := o, VariationFor(q)
		if v.WithoutFaults {
			varied = Options{History: true, Snapshots: o.Snapshots}
		}
		varied.Variation, varied.Open = v, &a.Open
		a.Outcome, clean = Run(s, p, varied)
		return a, nil
	})
	return c.Outcome, clean
}
