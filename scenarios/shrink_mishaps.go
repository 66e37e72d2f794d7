package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/scenarios/internal/clues"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A program cannot see faults, but only their effects: a power loss of a server may have done no more than lose one reply.
// These guesses try such an effect as the only fault. It need not be in the plan.

// How many effects are tried in place of many faults, and in place of one.
const mishapsForMany, mishapsForOne = 10, 2

// oneMishap reports whether the plan fails with one effect of its faults.
func (g *guesser) oneMishap(mishaps []caveats.Mishap) bool {
	return g.tryMishaps(mishaps, mishapsForMany)
}

// preferRequest replaces a plan's only fault by one that aims at a class of requests, if it goes by a server or a count of commits.
// Those mean something else after an edit of the program.
func (g *guesser) preferRequest(mishaps []caveats.Mishap) {
	if len(g.best.Faults) != 1 {
		return
	}
	c := g.best.Faults[0]
	i := slices.IndexFunc(g.fired, func(f clues.Fault) bool { return g.planned[f.Index] == c })
	if i < 0 || !patterns.IsDrawn(c) || hitsClient(c) && c.On != fault.OnCommitted {
		return
	}
	unrelated := func(m caveats.Mishap) bool {
		return m.Fault.Request == "" || m.At < g.fired[i].Begin-aftermath || m.At > g.fired[i].End+aftermath
	}
	g.tryMishaps(slices.DeleteFunc(slices.Clone(mishaps), unrelated), mishapsForOne)
}

// tryMishaps tries the likeliest of each sort. It keeps the duration, because the damage may show much later.
func (g *guesser) tryMishaps(mishaps []caveats.Mishap, most int) bool {
	var sorts []fault.Clause
	for _, m := range clues.LikelyMishaps(mishaps, g.evidence) {
		c, allowed := g.asDrawn(m.Fault)
		sort := c
		sort.At = 0
		if !allowed || m.At >= g.best.Duration || slices.Contains(sorts, sort) {
			continue
		}
		if g.alone(c, nil, g.best.Duration) {
			return true
		}
		sorts = append(sorts, sort)
		if len(sorts) == most {
			break
		}
	}
	return false
}

// asDrawn gives an invented fault the pattern of a drawn one, so that the test's limits apply to it as to that. A plan with only
// scripted or opt-in faults gets none.
func (g *guesser) asDrawn(c fault.Clause) (_ fault.Clause, allowed bool) {
	like, found := g.longestOnClient(c.Kind)
	if !found {
		i := slices.IndexFunc(g.planned, patterns.IsDrawn)
		if i < 0 || g.limits != nil && g.limits.scenario.Faults.Max == 0 {
			return c, false
		}
		like = g.planned[i]
	}
	c.Pattern = like.Pattern
	if g.limits != nil && c.Waits() {
		c.Before = g.limits.scenario.gate().Until
	}
	return c, g.limits == nil || g.limits.passesGate(c) && g.limits.allowsFault(c)
}
