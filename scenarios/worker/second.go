package worker

import (
	"encoding/json"

	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
)

// secondPlan returns the value of Answer.SecondPlan. Only its worker can draw the plans of a Go test.
func (q Request) secondPlan(s *scenarios.Scenario, first *scenarios.Plan) json.RawMessage {
	if !q.SecondPlan {
		return nil
	}
	p := private.Of(s).SecondPlan(s, q.Seed)
	if p == nil {
		return nil
	}
	p.Bugs, p.Schedule = first.Bugs, first.Schedule
	return p.Compact()
}
