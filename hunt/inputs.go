package hunt

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/inputs"
)

// inputsOf sums the real files that a run has read. It returns nil for a run without real processes, or without its history.
func inputsOf(o *outcome.Outcome) *inputs.Sums {
	if o.History == nil {
		return nil
	}
	return inputs.Sum(o.History.Inputs)
}

// asSaved returns a plan with what the finding's run saw of this copy of the project. The plans of a hunt's result lack that, so
// that shards from different copies merge. It also names this architecture, since it may come from a foreign plan.
func (f *Found) asSaved(p *scenarios.Plan) *scenarios.Plan {
	if f.Outcome == nil {
		return p
	}
	saved := *p
	if f.Outcome.Calls > 0 {
		saved.Architecture = abi.InPlans
	}
	if log := f.Outcome.History; log != nil && log.Checkout != nil {
		saved.Checkout = log.Checkout
	}
	return &saved
}

// withoutFileTimes returns a plan without the longest part of its checkout, on which few runs depend.
func withoutFileTimes(p scenarios.Plan) *scenarios.Plan {
	if p.Checkout != nil {
		short := *p.Checkout
		short.Files, p.Checkout = nil, &short
	}
	return &p
}
