package scenarios

import (
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// longCuts returns the faults in which a program may give up.
func (p *Plan) longCuts() (all []fault.Clause) {
	for _, c := range p.Faults {
		if patterns.OutlastsRetries(c) {
			all = append(all, c)
		}
	}
	return all
}
