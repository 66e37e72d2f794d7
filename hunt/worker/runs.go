package worker

import (
	"context"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

func (p *Pool) runner() *lab.Runner { return p.Lab.Runner(context.Background()) }

// Run runs a trial on a free worker, with its audits and control runs. A worker that crashes or hangs gives an outcome
// that says so: that is a finding about the guest, or about us. An error means that the
// trial is refused, or that no worker can be started.
func (p *Pool) Run(t trial.Trial) (*outcome.Outcome, error) { return p.runner().Outcome(t) }

// RunFresh runs a trial in a process that has run nothing before.
func (p *Pool) RunFresh(t trial.Trial) (*outcome.Outcome, error) {
	t.Fresh = true
	return p.Run(t)
}

// CheckSetup returns a *history.SetupError if the outcome of a trial shows a mistake in how a program is run. If a
// fault can explain it too, a run without the faults decides.
func (p *Pool) CheckSetup(t trial.Trial, o *outcome.Outcome) error {
	return p.runner().CheckSetup(t, o)
}

// Agree reports whether two runs of one trial have the same findings and, if both are deterministic, the same digest.
func Agree(a, b *outcome.Outcome) bool { return lab.Agree(a, b) }
