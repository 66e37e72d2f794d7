package campaign

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/inputs"
)

// inputsOf sums the real files that a run has read. It returns nil for a run without real processes, or without its history.
func inputsOf(o *outcome.Outcome) *inputs.Sums {
	if o.History == nil {
		return nil
	}
	return inputs.Sum(o.History.Inputs)
}
