package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Limits keep the candidates of a search within what the test has promised its programs, so that a correct one passes each.
// Nil allows every plan.
type Limits struct {
	terms    scenarios.Terms
	original *scenarios.Plan
	keep     Premises

	impatient bool // see Impatient
}

// LimitsOf returns the limits of the plans that shrinking may make of an original.
func LimitsOf(s *scenarios.Scenario, original *scenarios.Plan, keep Premises) *Limits {
	return &Limits{terms: scenarios.TermsOf(s, original), original: original, keep: keep}
}

// Shrink is Plan within the limits. Quick is for plans whose runs are expensive: it leaves out the passes that rarely succeed, and
// simplifies each fault only once. Within the budget, no single fault or operation can be removed from the result.
func (l *Limits) Shrink(p *scenarios.Plan, fails func(*scenarios.Plan) bool, budget int, quick bool) (*scenarios.Plan, int) {
	s := &shrinker{best: p, fails: fails, left: budget, quick: quick, limits: l}
	s.toFixpoint()
	return s.best, budget - s.left
}

// Restored returns a copy of a plan that has the premises again.
func (l *Limits) Restored(p *scenarios.Plan) *scenarios.Plan {
	restored := *p
	l.restore(&restored)
	return &restored
}

// restore undoes the part of a change that removes a premise, and reports whether that has made the plan longer.
func (l *Limits) restore(p *scenarios.Plan) (lengthened bool) {
	if l == nil {
		return false
	}
	if l.keep.Clients {
		p.Idle = slices.Clone(l.original.Idle)
	}
	if l.keep.Ops {
		p.Ops = slices.Clone(l.original.Ops)
	}
	least := min(l.original.Duration, clock.Span(l.terms.Duration))
	if p.Duration >= least || !l.needsDuration(p) {
		return false
	}
	p.Duration = least
	return true
}

// resets returns the ways to reset a setting. A user's program may rely on those that its test has fixed, so they stay.
func (l *Limits) resets() ([]func(*scenarios.Knobs), []func(*scenarios.Modes)) {
	if l == nil || !l.terms.HasGuests {
		return usualSettings, usualModes
	}
	knobs, modes := l.terms.Fixed()
	if !l.terms.DrawsModes { // none is drawn, so the test has set each
		return keeping(knobs, usualSettings), nil
	}
	return keeping(knobs, usualSettings), keeping(modes, usualModes)
}

// keeping returns the resets that leave the fixed settings as they are.
func keeping[T scenarios.Knobs | scenarios.Modes](fixed T, resets []func(*T)) []func(*T) {
	return slices.DeleteFunc(slices.Clone(resets), func(reset func(*T)) bool {
		after := fixed
		reset(&after)
		return after != fixed
	})
}

// needsClients reports whether it is in vain to make a client of a plan idle.
func (l *Limits) needsClients(p *scenarios.Plan) bool {
	return l != nil && (l.keep.Clients || l.keep.Invariant && len(p.Faults)+len(p.Lasting) == 0)
}

// needsDuration holds for programs that must finish too, because their time counts from its end.
func (l *Limits) needsDuration(p *scenarios.Plan) bool {
	judgesConditions := l.keep.Conditions && p.PromisesProgress()
	return l.keep.Duration || judgesConditions || l.terms.MustFinish
}

// allows reports whether the test allows each fault that a candidate has changed or invented.
func (l *Limits) allows(p *scenarios.Plan) bool {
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
	case !l.terms.HasGuests: // the built-in programs survive every fault of the model
		return true
	case c.Pattern == "": // a script may keep its faults short on purpose
		return slices.ContainsFunc(alike, func(o fault.Clause) bool { return o.For >= c.For })
	}
	return len(alike) > 0 || slices.Contains(l.terms.Faults.Kinds, c.Kind) || c.Kind == fault.Expire && l.drawsExpiries()
}

// drawsExpiries reports whether the default patterns expire the sessions of the test's clients, whatever its fault set lists.
func (l *Limits) drawsExpiries() bool {
	return l != nil && l.terms.DrawsExpiries
}

func (l *Limits) passesGate(c fault.Clause) bool {
	gate := l.terms.Gate
	if !l.terms.HasGuests {
		return !slices.Contains(gate.Excluded, c.Kind)
	}
	return slices.Equal(gate.Pass(l.original.Noise[0].Key, []fault.Clause{c}), []fault.Clause{c})
}
