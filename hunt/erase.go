package hunt

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// checkAbleToFail warns of each ready workload that passes, but would also pass if its servers lost everything. It takes one short run for each.
func (h *hunt) checkAbleToFail() error {
	if h.summary.Findings > 0 || h.summary.Examined[opname.Acknowledged]+h.summary.Examined[opname.Isolation] == 0 || h.summary.Verdict().Status != verdict.Pass {
		return nil
	}
	for _, of := range h.profiles {
		s := of.Scenario
		if s.System != nil && s.System.Workload == nil || !of.OfTest && !of.Guests {
			continue
		}
		h.beginStep("checking that the test can show a loss")
		p, err := h.draw(of, scenarios.Seed{Root: h.From})
		if err != nil {
			return err
		}
		p = trial.WithoutFaults(p)
		p.Duration = min(p.Duration, clock.Span(time.Second))
		if s.System != nil { // the control run makes its own writes
			p.Ops = p.Ops[:0]
		}
		warnings, err := h.runner.TryToLoseData(of.Trial(trial.Erase, p, 0))
		if err != nil {
			return err
		}
		for _, w := range warnings {
			h.summary.warn(s.Name, w)
		}
	}
	h.summary.disclaimLosses()
	return nil
}

// disclaimLosses keeps the summary from saying that no write was lost, if none of its scenarios can show that.
func (s *Summary) disclaimLosses() {
	if len(s.blind) > 0 && len(s.blind) >= len(s.scenarios) {
		s.withdraw(opname.Checker, opname.ReadsLast, opname.Acknowledged)
		s.Scope.DisclaimLosses()
	}
}
