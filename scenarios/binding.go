package scenarios

import "github.com/zoobreak/zoobreak/history/engine"

// binding is a scenario together with one of its plans. What depends on both is worked out once, in bind. Admitting, running
// and checking the plan then share this value, and do not change it.
type binding struct {
	scenario *Scenario // as the plan's workload adapts it
	general  *Scenario // before that, from which other plans are drawn
	plan     *Plan
	kind     systemKind
	rules    engine.Rules
}

func (s *Scenario) bind(p *Plan) *binding {
	adapted := s.forPlan(p)
	return &binding{scenario: adapted, general: s, plan: p, kind: adapted.systemKind(), rules: p.rules()}
}

// draft is a binding whose plan is still being drawn. Only its methods change the plan. Drawing reads none of rules.Choices
// that it sets later, so the rules stay valid until the plan's engine changes.
type draft struct{ *binding }

func (s *Scenario) draft(p *Plan) *draft { return &draft{s.bind(p)} }
