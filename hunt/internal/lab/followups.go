package lab

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// made is a trial with its result so far.
type made struct {
	trial.Trial
	Result   trial.Result
	isolated bool // its scenario was when it began
}

// followUp makes the further runs that a result needs, if any, and returns the result that counts. It changes a verdict only
// through the judge, or by returning the result of another run of the same trial.
type followUp struct {
	level trial.Follow
	run   func(*Runner, made) (trial.Result, error)
}

// followUps are applied in this order.
var followUps []followUp

func init() { // they call Run, which reads the list
	followUps = []followUp{
		{trial.Nothing, probeWorkers},
		{trial.Nothing, asking(judge.OfEveryRun)},
		{trial.Controls, asking(judge.BeforeAudits)},
		{trial.Audits, auditReuse},
		{trial.Audits, auditSaved},
		{trial.Audits, asking(judge.AfterAudits)},
	}
}

// probeWorkers returns an error if workers end before they read a request. No plan is to blame for that.
func probeWorkers(r *Runner, m made) (trial.Result, error) {
	if !m.Result.Unstarted {
		return m.Result, nil
	}
	_, err := r.Run(trial.Trial{Purpose: trial.Probe, Of: m.Of})
	return m.Result, err
}
