package scenarios

import (
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios/clues"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Limits keep the candidates of a search within what the test has promised its programs, so that a correct one passes each.
// Nil allows every plan.
type Limits struct {
	scenario *Scenario
	original *Plan
	keep     clues.Premises
}

// LimitsOf returns the limits of the plans that shrinking may make of an original.
func LimitsOf(s *Scenario, original *Plan, keep clues.Premises) *Limits {
	return &Limits{scenario: s.forPlan(original), original: original, keep: keep}
}

// Shrink is the function Shrink or ShrinkQuickly, within the limits.
func (l *Limits) Shrink(p *Plan, fails func(*Plan) bool, budget int, quick bool) *Plan {
	s := &shrinker{best: p, fails: fails, left: budget, quick: quick, limits: l}
	s.toFixpoint()
	return s.best
}

// Restored returns a copy of a plan that has the premises again.
func (l *Limits) Restored(p *Plan) *Plan {
	restored := *p
	l.restore(&restored)
	return &restored
}

// HasConditions reports whether a Go test has a function of the tree that must hold eventually.
func (s *Scenario) HasConditions() bool {
	return slices.ContainsFunc(s.Properties, func(p properties.Property) bool { return p.Kind == recorded.Eventually })
}

// OfLiveness reports whether a plan has a checker with the name, and that has only rules of liveness.
func OfLiveness(s *Scenario, p *Plan, checker string) bool {
	c := s.CheckersFor(p).Named(checker)
	return c != nil && checkers.OfLiveness(c)
}

// restore undoes the part of a change that removes a premise, and reports whether that has made the plan longer.
func (l *Limits) restore(p *Plan) (lengthened bool) {
	if l == nil {
		return false
	}
	if l.keep.Clients {
		p.Idle = slices.Clone(l.original.Idle)
	}
	if l.keep.Ops {
		p.Ops = slices.Clone(l.original.Ops)
	}
	least := min(l.original.Duration, clock.Span(l.scenario.Duration))
	if p.Duration >= least || !l.needsDuration(p) {
		return false
	}
	p.Duration = least
	return true
}

// resets returns the ways to reset a setting. A user's program may rely on those that its test has fixed, so they stay.
func (l *Limits) resets() ([]func(*Knobs), []func(*Modes)) {
	if l == nil || !l.scenario.HasGuests() {
		return usualSettings, usualModes
	}
	knobs, modes := l.scenario.fixedSettings(l.original)
	if !l.scenario.Modes { // none is drawn, so the test has set each
		return keeping(knobs, usualSettings), nil
	}
	return keeping(knobs, usualSettings), keeping(modes, usualModes)
}

// fixedSettings returns those that Fix sets for the seed of a plan. Fix gets a newly drawn plan, as it expects.
func (s *Scenario) fixedSettings(original *Plan) (knobs Knobs, modes Modes) {
	if s.Fix == nil {
		return knobs, modes
	}
	probe := *s
	probe.Fix = func(p *Plan) {
		p.Knobs, p.Modes = Knobs{}, Modes{}
		s.Fix(p)
		knobs, modes = p.Knobs, p.Modes
	}
	seed, _ := strconv.ParseUint(original.Seed, 10, 64) // any seed will do for a plan that was written by hand
	probe.drawFirst(planner.Try{Run: planner.Run{Seed: seed}})
	return knobs, modes
}

// keeping returns the resets that leave the fixed settings as they are.
func keeping[T Knobs | Modes](fixed T, resets []func(*T)) []func(*T) {
	return slices.DeleteFunc(slices.Clone(resets), func(reset func(*T)) bool {
		after := fixed
		reset(&after)
		return after != fixed
	})
}

// needsClients reports whether it is in vain to make a client of a plan idle.
func (l *Limits) needsClients(p *Plan) bool {
	return l != nil && (l.keep.Clients || l.keep.Invariant && len(p.Faults)+len(p.Lasting) == 0)
}

// needsDuration holds for programs that must finish too, because their time counts from its end.
func (l *Limits) needsDuration(p *Plan) bool {
	finishes := func(r Role) bool { return r.Command != nil && p.mustFinish(r) }
	judgesConditions := l.keep.Conditions && l.scenario.awaitedProperties(p) != nil
	return l.keep.Duration || judgesConditions || slices.ContainsFunc(l.scenario.Roles, finishes)
}

// allows reports whether the test allows each fault that a candidate has changed or invented.
func (l *Limits) allows(p *Plan) bool {
	return l == nil || !slices.ContainsFunc(p.Faults, func(c fault.Clause) bool {
		return !slices.Contains(l.original.Faults, c) && !l.allowsFault(c)
	})
}

func (l *Limits) allowsFault(c fault.Clause) bool {
	alike := slices.DeleteFunc(slices.Clone(l.original.Faults), func(o fault.Clause) bool { return o.Kind != c.Kind })
	if slices.ContainsFunc(alike, func(o fault.Clause) bool { return !l.passesGate(o) }) { // the plan was written by hand
		return true
	}
	switch {
	case !l.passesGate(c):
		return false
	case !l.scenario.HasGuests(): // the built-in programs survive every fault of the model
		return true
	case c.Pattern == "": // a script may keep its faults short on purpose
		return slices.ContainsFunc(alike, func(o fault.Clause) bool { return o.For >= c.For })
	}
	return len(alike) > 0 || slices.Contains(l.scenario.Faults.Kinds, c.Kind) || c.Kind == fault.Expire && l.drawsExpiries()
}

// drawsExpiries reports whether the default patterns expire the sessions of the test's clients, whatever its fault set lists.
func (l *Limits) drawsExpiries() bool {
	return l != nil && l.scenario.Production && l.scenario.unknownGuests && !l.original.GuestServers && l.scenario.aimsAtRequests(l.original)
}

func (l *Limits) passesGate(c fault.Clause) bool {
	gate := l.scenario.gate()
	if !l.scenario.HasGuests() {
		return !slices.Contains(gate.Excluded, c.Kind)
	}
	return slices.Equal(gate.Pass(l.original.Noise[0].Key, []fault.Clause{c}), []fault.Clause{c})
}
