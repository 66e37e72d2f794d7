package worker

import "github.com/zoobreak/zoobreak/history/outcome"

// CheckSetup returns a *history.SetupError if the outcome of a request shows a mistake in how a program is run. If a
// fault can explain it too, a run without the faults decides.
func (p *Pool) CheckSetup(q Request, o *outcome.Outcome) error {
	if o.Setup != nil {
		return o.Setup
	}
	if !o.DiedAtStart && !o.NothingReadBack && o.FailedLoad == nil {
		return nil
	}
	plan, err := p.planOf(q)
	if err != nil || plan == nil {
		return err
	}
	plan.Faults, plan.Lasting = plan.Faults[:0], nil
	control, _, err := p.runOnce(Request{Scenario: q.Scenario, Plan: plan.Compact()}, true)
	if err != nil || control.Outcome.Setup == nil {
		return err
	}
	return control.Outcome.Setup
}
