package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// weakening identifies one of the changes that fault.Clause.Simpler makes, whatever the other fields of the fault are.
type weakening struct {
	who                                         fault.Who // the new target, if that changes
	on, of, lasts, extra, shift, percent, width bool
	parts                                       [3]string // those that are left of a stop, if they change
}

func weakeningOf(from, to fault.Clause) weakening {
	w := weakening{
		on: from.On != to.On, of: from.On == to.On && from.Of != to.Of, lasts: from.For != to.For, extra: from.Extra != to.Extra,
		shift: from.Shift != to.Shift, percent: from.Percent != to.Percent, width: from.Bandwidth != to.Bandwidth,
	}
	if from.Who != to.Who {
		w.who = to.Who
	}
	if parts := [3]string{to.With, to.Rival, to.Rivals}; parts != [3]string{from.With, from.Rival, from.Rivals} {
		w.parts = parts
	}
	return w
}

// weaken simplifies a fault, and tries each weakening once. One that did not work rarely does after another has, and the
// next pass of Shrink tries it again.
func (s *shrinker) weaken(i int) {
	tried := map[weakening]bool{}
	for {
		c := s.best.Faults[i]
		simpler := c.Simpler(s.best.Servers)
		next := slices.IndexFunc(simpler, func(d fault.Clause) bool { return !tried[weakeningOf(c, d)] })
		if next < 0 {
			return
		}
		w := weakeningOf(c, simpler[next])
		tried[w] = true
		steps := repeatedly(c, w, s.best.Servers)
		s.descend(len(steps), func(p *scenarios.Plan, n int) { p.Faults[i] = steps[n] })
	}
}

// repeatedly applies a weakening for as long as it changes the fault, and returns the result of each step.
func repeatedly(c fault.Clause, w weakening, servers int) (steps []fault.Clause) {
	for {
		simpler := c.Simpler(servers)
		next := slices.IndexFunc(simpler, func(d fault.Clause) bool { return weakeningOf(c, d) == w })
		if next < 0 {
			return steps
		}
		c = simpler[next]
		steps = append(steps, c)
	}
}
