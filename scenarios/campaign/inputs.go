package campaign

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/inputs"
	"github.com/zoobreak/zoobreak/scenarios"
)

// inputsOf sums the real files that a run has read. It returns nil for a run without real processes, or without its history.
func inputsOf(o *outcome.Outcome) *inputs.Sums {
	if o.History == nil {
		return nil
	}
	return inputs.Sum(o.History.Inputs)
}

// withCheckout returns a plan as it is saved: with what the finding's run saw of this copy of the project. The plans of a
// hunt's result lack that, so that shards from different copies merge.
func (f *Found) withCheckout(p *scenarios.Plan) *scenarios.Plan {
	if f.Outcome == nil || f.Outcome.History == nil || f.Outcome.History.Checkout == nil {
		return p
	}
	saved := *p
	saved.Checkout = f.Outcome.History.Checkout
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
