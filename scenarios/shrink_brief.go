package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/internal/clues"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Guess returns the smallest failing plan of those that the clues of its run suggest, and the runs that it took.
func (moduleMethods) Guess(p *Plan, run *clues.Run, signature string, fails func(*Plan) bool, budget int) (*Plan, int) {
	s := &shrinker{best: p, fails: fails, left: budget}
	s.guess(run, signature)
	return s.best, budget - s.left
}

// ShrinkBriefly is Shrink for a budget of a few dozen runs. It removes parts, the most telling first, and hardly simplifies
// those that stay: each such change costs a run, and makes the plan more fragile.
func (moduleMethods) ShrinkBriefly(p *Plan, fails func(*Plan) bool, budget int) (*Plan, int) {
	s := &shrinker{best: p, fails: fails, left: budget, quick: true}
	s.halveDuration()
	s.faults()
	s.clients()
	s.blocks()
	s.ops()
	s.servers()
	for len(s.best.Faults) > 1 && (s.advances(s.faults) || s.advances(s.retime)) {
		s.clients()
	}
	s.narrowTargets()
	s.try(func(p *Plan) {
		p.Mixed, p.Beyond = 0, false
		for _, back := range usualSettings {
			back(&p.Knobs)
		}
	})
	return s.best, budget - s.left
}

// halveDuration keeps the start of every fault.
func (s *shrinker) halveDuration() {
	for {
		end := s.best.Duration / 2
		for _, c := range s.best.Faults {
			end = max(end, c.At+aftermath)
		}
		if max(end, shortestDuration) > s.best.Duration*2/3 || !s.try(func(p *Plan) { p.endBy(end) }) {
			return
		}
	}
}

// retime tries no fault, and then each one alone, under other timings. Several faults that all seem to be needed often only
// decide a race.
func (s *shrinker) retime() {
	if s.lucky(fewNoises, func(p *Plan) { p.Faults = p.Faults[:0] }) {
		return
	}
	for _, c := range slices.Backward(s.best.Faults) {
		if s.lucky(fewNoises, func(p *Plan) { p.Faults = []fault.Clause{c} }) {
			return
		}
	}
}

// narrowTargets tries a minority for each fault that hits most servers, because a failure that needs no more is worse.
func (s *shrinker) narrowTargets() {
	for i, c := range s.best.Faults {
		for _, simpler := range c.Simpler(s.best.Servers) {
			if s.best.Servers >= fewVoters && simpler.Who != c.Who && simpler.Who == fault.Minority() {
				s.try(func(p *Plan) { p.Faults[i] = simpler })
			}
		}
	}
}
