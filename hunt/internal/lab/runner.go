package lab

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Runner runs the trials of one hunt, triage or saved plan. It is safe for concurrent use, unless it pays from a budget.
type Runner struct {
	*Lab
	ctx      context.Context
	cache    *cache
	budget   *effort.Budget
	deadline func() time.Time // nil for none
	optional bool
}

// Context returns that of the runner.
func (r *Runner) Context() context.Context { return r.ctx }

// Paying returns a runner with the same cache that charges a budget, which may be nil.
func (r Runner) Paying(b *effort.Budget) *Runner {
	r.budget = b
	return &r
}

// Until returns one that ends its runs at a deadline, with trial.ErrOvertime. Each run asks for it as it begins.
func (r Runner) Until(deadline func() time.Time) *Runner {
	r.deadline = deadline
	return &r
}

// Optional returns one for work that is of no use unless it is complete. After a halt it begins no trial at all.
func (r Runner) Optional() *Runner {
	r.optional = true
	return &r
}

// Run returns the result of a trial, after its audits and control runs. An error is a halt, a refused plan, a mistake in the
// test, or a worker that cannot start.
func (r *Runner) Run(t trial.Trial) (trial.Result, error) {
	if err := r.refusal(t); err != nil {
		return trial.Result{}, err
	}
	x, err := r.entryFor(t, false)()
	if err == nil && t.Purpose.Paid {
		r.budget.Spend(effort.Of(x.Outcome))
	}
	return x, err
}

// Outcome is Run for a caller that needs no more than that.
func (r *Runner) Outcome(t trial.Trial) (*outcome.Outcome, error) {
	x, err := r.Run(t)
	return x.Outcome, err
}

// refusal returns the error of the context, unless the trial may begin after that.
func (r *Runner) refusal(t trial.Trial) error {
	err := r.ctx.Err()
	if isAllowed := t.Purpose.Late&trial.HaltOf(err) != 0; isAllowed && !r.optional {
		return r.distrust(t)
	}
	return err
}

// distrust returns an error for real processes after an interrupt, because its signal may have reached them too.
func (r *Runner) distrust(t trial.Trial) error {
	if err := r.ctx.Err(); t.Of.Processes && errors.Is(err, context.Canceled) {
		return trial.ErrInterrupted
	}
	return nil
}

// needsNewProcess reports whether a trial asks for one. It also gets one if its scenario is isolated.
func needsNewProcess(t trial.Trial) bool {
	process := t.Purpose.Process
	return t.Fresh || process == trial.NewProcess || process == trial.CleanProcess && !t.Of.Processes
}

// perform runs a trial that no earlier result answers, and then whatever its result needs.
func (r *Runner) perform(t trial.Trial) (x trial.Result, err error) {
	if t.Plan == nil && t.Try != nil && t.Purpose != trial.Draw {
		plan, err := r.Draw(t)
		if err != nil {
			return x, err
		}
		t.Plan, t.Try, t.Bugs = plan.Compact(), nil, nil
	}
	run := made{Trial: t, isolated: r.Isolation(t.Of.Key()) != nil}
	run.Result, err = r.send(t, run.isolated)
	for _, f := range followUps {
		if err == nil && t.Purpose.Follow <= f.level {
			run.Result, err = f.run(r, run)
		}
	}
	return run.Result, cmp.Or(r.distrust(t), err)
}

// send gives one request to the workers, and counts it.
func (r *Runner) send(t trial.Trial, isolated bool) (trial.Result, error) {
	r.mu.Lock()
	order := trial.Order{Trial: t, Loops: slices.Clone(r.loops), Last: isolated}
	r.mu.Unlock()
	if r.deadline != nil {
		order.Deadline = r.deadline()
	}
	order.Fresh = needsNewProcess(t) || isolated && t.Purpose.Follow != trial.Nothing
	x, err := r.Carry(order)
	r.count(t, x)
	if errors.Is(err, trial.ErrDeadline) && r.deadline != nil && !time.Now().Before(order.Deadline) {
		err = trial.ErrOvertime
	}
	return x, err
}
