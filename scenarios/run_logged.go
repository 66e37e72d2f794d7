package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// runAndReadLogs runs a plan of real processes. If it passes, but they have logged a programming error after a fault, a second run
// without faults shows whether they log that anyway. The report of a failure has such lines already.
func runAndReadLogs(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	var logged []history.Warning
	first := o
	first.Second = func(s *Scenario, p *Plan, log *history.Log, out *outcome.Outcome) {
		if logged = runchecks.LoggedErrors(log); o.Second != nil {
			o.Second(s, p, log, out)
		}
	}
	compares := false
	first.Judged = func(out *outcome.Outcome) {
		if compares = len(logged) > 0 && len(out.Findings()) == 0 && !o.EraseData; !compares {
			o.judged(out)
		}
	}
	if out, clean = runOnce(s, p, first); !compares {
		return out, clean
	}
	if clean {
		calm := *p
		calm.Faults, calm.Lasting = nil, nil
		var control *outcome.Outcome
		if control, clean = runOnce(s, &calm, Options{History: true}); control.History != nil && control.History.End.Complete() {
			out.Warnings = slices.Clip(out.Warnings)
			out.Warn(runchecks.WithoutUsualErrors(logged, control.History)...)
			s.closeLedger(out)
		}
	}
	o.judged(out)
	return out, clean
}
