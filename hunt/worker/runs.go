package worker

import (
	"context"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Answer is what came of a run, and what only its evidence says, which stays in the worker.
type Answer = trial.Answer

// Cost is the processor time that judging a run took.
type Cost = trial.Cost

// RefusedError says why a request cannot be run: the mistake is the caller's.
type RefusedError = trial.RefusedError

// Isolation says why each run of a scenario gets its own process.
type Isolation = lab.Isolation

// These say that Pool.Deadline or Pool.Interrupt ended a run, which says nothing about the run.
var (
	ErrDeadline    = trial.ErrDeadline
	ErrInterrupted = trial.ErrInterrupted
)

func (p *Pool) runner() *lab.Runner { return p.Lab.Runner(context.Background()) }

// Run runs a request on a free worker. A worker that crashes or hangs gives an outcome
// that says so: that is a finding about the guest, or about us. An error means that the
// request is refused, or that no worker can be started.
func (p *Pool) Run(q Request) (*outcome.Outcome, error) {
	return p.runner().Outcome(TrialOf(q))
}

// RunFresh runs a request in a process that has run nothing before.
func (p *Pool) RunFresh(q Request) (*outcome.Outcome, error) {
	q.Fresh = true
	return p.Run(q)
}

// Ask is Run with the whole answer.
func (p *Pool) Ask(q Request) (Answer, error) {
	x, err := p.runner().Run(TrialOf(q))
	return x.Answer, err
}

// Audit repeats a request in a new process and returns that answer. If it differs from reused, which a reused
// worker gave, every later run of the scenario gets its own process.
func (p *Pool) Audit(q Request, reused *outcome.Outcome) (Answer, error) {
	x, err := p.runner().Audit(TrialOf(q), reused)
	return x.Answer, err
}

// FinishAudits is for a hunt that has found nothing. It returns the number of scenarios of real processes in which a snapshot has
// hidden a failure.
func (p *Pool) FinishAudits() (hidden int, _ error) { return p.runner().FinishAudits() }

// Isolation returns nil as long as workers are reused for the scenario.
func (p *Pool) Isolation(scenario string) *Isolation { return p.Lab.Isolation(scenario) }

// CheckSetup returns a *history.SetupError if the outcome of a request shows a mistake in how a program is run. If a
// fault can explain it too, a run without the faults decides.
func (p *Pool) CheckSetup(q Request, o *outcome.Outcome) error {
	return p.runner().CheckSetup(TrialOf(q), o)
}

// TryToLoseData runs a plan of a ready workload, and then erases its servers. It returns the warnings about a test that
// does not notice.
func (p *Pool) TryToLoseData(q Request) ([]history.Warning, error) {
	return p.runner().TryToLoseData(TrialOf(q))
}

// Agree reports whether two runs of one request have the same findings and, if both are deterministic, the same digest.
func Agree(a, b *outcome.Outcome) bool { return lab.Agree(a, b) }
