package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// mayHaveHabits reports whether the user's programs use ZooKeeper, under a load that need not end with the faults.
func (s *Scenario) mayHaveHabits() bool {
	usesZooKeeper := !s.service().traits().Serves && s.systemKind().guestClients || s.System.Ensemble() > 0
	return usesZooKeeper && s.unknownGuests && s.Service != noService && s.System.ReadyWorkload() == nil
}

// mayAwaitHabits reports whether a seed may repeat a plan with a wait for the habits. The plan must have faults, and leave a
// whole system when they end.
func (b *binding) mayAwaitHabits() bool {
	p := b.plan
	if !b.scenario.mayHaveHabits() || p.Beyond || len(p.Lasting) > 0 || p.Previous { // they were learned from the new version
		return false
	}
	lasts := func(c fault.Clause) bool { return c.Kind == fault.QuietEnd || losesData(c) }
	return len(p.Faults) > 0 && !slices.ContainsFunc(p.Faults, lasts)
}

// drawForHabits draws the plan that shows the habits, or the one that waits for them.
func (s *Scenario) drawForHabits(t planner.Try) *Plan {
	if t.OfRoot {
		p := s.forTry(t).drawFor(t, false, func(*patterns.System) patterns.Drawn { return patterns.Drawn{} }).plan
		p.Faults, p.Lasting = []fault.Clause{}, nil // Scenario.Fix may have added some
		p.Habits = &habits.Wait{LearnUntil: clock.Span(habits.UsualLearning)}
		return p
	}
	if t.Repeats == nil || t.Aim == nil {
		return nil
	}
	p := s.drawTry(*t.Repeats)
	if p != nil {
		p.Habits = &habits.Wait{For: t.Aim.Habits}
	}
	return p
}

func (p *Plan) awaitsHabits() bool { return p.Habits != nil && len(p.Habits.For) > 0 }

// clientRoles returns the name of each client's role.
func (b *binding) clientRoles() habits.Roles {
	roles := habits.Roles{}
	for client := 1; client <= b.plan.Clients; client++ {
		role, _ := roleOf(b.scenario.Roles, client)
		roles[client] = role.Name
	}
	for _, next := range b.successors() {
		if next.Number > 0 {
			roles[next.Number] = next.Role
		}
	}
	return roles
}

func (b *binding) habitCheckers() []checkers.Checker {
	if !b.plan.awaitsHabits() {
		return nil
	}
	return []checkers.Checker{habits.Checker(b.plan.Habits.For, b.clientRoles())}
}

// weakenedHabits is empty for a plan that has lost clients in shrinking, since its habits count those too.
func (set *CheckerSet) weakenedHabits(log *history.Log) []history.Warning {
	if !set.plan.awaitsHabits() || len(set.plan.Idle) > 0 {
		return nil
	}
	return habits.Weakened(log, set.plan.Habits.For, set.clientRoles())
}
