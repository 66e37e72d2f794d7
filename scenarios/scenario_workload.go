package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads"
)

// Workload is one of the programs of a scenario that has several. Each plan runs one, and names it.
type Workload struct {
	Name string
	// Share is how many plans run it for each one that runs a workload without a Share.
	Share int
	// Parties is the range of the workload's one parameter, such as the permits of a semaphore. Plans draw Party from 1 to
	// Parties. It is 0 if there is none.
	Parties int
	// Use adapts a copy of the scenario to a plan: its Program, Checkers and Model. It must read only the plan's settings,
	// not its faults or operations.
	Use func(s *Scenario, p *Plan)
	// Draw draws the operations of all clients.
	Draw func(key rng.Key, p *Plan) []workloads.Op
}

// workloadOf returns the workload that a plan names, or nil.
func (s *Scenario) workloadOf(p *Plan) *Workload {
	if i := slices.IndexFunc(s.Workloads, func(w Workload) bool { return w.Name == p.Workload }); i >= 0 {
		return &s.Workloads[i]
	}
	return nil
}

// forPlan returns the scenario as the plan's workload adapts it. Adapting the result again changes nothing.
func (s *Scenario) forPlan(p *Plan) *Scenario {
	w := s.workloadOf(p)
	if w == nil || s.adapted {
		return s
	}
	adapted := *s
	adapted.adapted, adapted.Checkers = true, slices.Clip(s.Checkers)
	w.Use(&adapted, p)
	return &adapted
}

// drawWorkload picks the workload, and draws its settings and operations.
func (d *draft) drawWorkload(key, settings rng.Key) {
	s, p := d.general, d.plan
	var lots []*Workload
	for i := range s.Workloads {
		lots = append(lots, slices.Repeat([]*Workload{&s.Workloads[i]}, max(1, s.Workloads[i].Share))...)
	}
	w := lots[key.Below(uint64(len(lots)))]
	if p.Workload = w.Name; w.Parties > 0 {
		p.Party = 1 + int(key.Of("party").Below(uint64(w.Parties)))
	}
	if s.DrawSettings != nil {
		s.DrawSettings(s, settings.Of("settings"), p)
	}
	if s.variant != nil {
		s.variant(settings.Of("settings").Of("kind"), p)
	}
	p.Ops = append(p.Ops, s.workloadOf(p).Draw(key.Of("ops"), p)...) // the settings may need another workload
	for c := 1; c <= p.Clients; c++ {
		if !slices.ContainsFunc(p.Ops, func(op workloads.Op) bool { return op.Client == c }) {
			p.Idle = append(p.Idle, c)
		}
	}
}

// admitWorkload refuses a plan whose workload the scenario does not have.
func (s *Scenario) admitWorkload(p *Plan) error {
	var names []string
	for _, w := range s.Workloads {
		names = append(names, w.Name)
	}
	switch w := s.workloadOf(p); {
	case w == nil && (len(names) > 0 || p.Workload != ""):
		return fmt.Errorf("workload is %q; those of scenario %s are: %s", p.Workload, s.Name, cmp.Or(strings.Join(names, ", "), "none"))
	case (w == nil || w.Parties == 0) && p.Party != 0:
		return fmt.Errorf("party is %d; the workload has none, so leave it out", p.Party)
	case w != nil && w.Parties > 0 && (p.Party < 1 || p.Party > w.Parties):
		return fmt.Errorf("party is %d; for workload %s it must be 1 to %d", p.Party, w.Name, w.Parties)
	}
	return nil
}
