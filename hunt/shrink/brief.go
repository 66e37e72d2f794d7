package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Guess returns the smallest failing plan of those that the clues of its run suggest, and the runs that it took.
func (l *Limits) Guess(p *scenarios.Plan, run *Clues, signature string, fails func(*scenarios.Plan) bool, budget int) (*scenarios.Plan, int) {
	s := &shrinker{best: p, fails: fails, left: budget, limits: l}
	s.guess(run, signature)
	return s.best, budget - s.left
}

// ShrinkBriefly is Shrink for a budget of a few dozen runs. It removes parts, the most telling first, and hardly simplifies
// those that stay: each such change costs a run, and makes the plan more fragile.
func (l *Limits) ShrinkBriefly(p *scenarios.Plan, fails func(*scenarios.Plan) bool, budget int) (*scenarios.Plan, int) {
	s := &shrinker{best: p, fails: fails, left: budget, quick: true, limits: l}
	s.shorten()
	s.try(s.resetSettings)
	s.faults()
	s.cheapClients()
	s.blocks()
	s.ops()
	if !s.best.SharesJVMs() {
		s.servers()
	}
	if isCheapIfShort(s.best) && !s.limits.needsClients(s.best) {
		s.ownClients()
	}
	for s.mayDependOnTiming() && (s.advances(s.faults) || s.advances(s.retime)) {
		s.cheapClients()
	}
	if isCheapIfShort(s.best) && !s.limits.needsClients(s.best) {
		for s.advances(s.retimeClients) {
		}
	}
	if s.lengthened { // a plan with an idle client may no longer need its duration
		s.shorten()
	}
	s.narrowTargets()
	return s.best, budget - s.left
}

// cheapClients makes clients idle, unless they are JVMs of a shared start-up. Each such try needs a new start-up, and a saved
// plan without them would need its own in every later test.
func (s *shrinker) cheapClients() {
	if !s.best.SharesJVMs() && (len(s.best.Ops) > 0 || !s.limits.needsClients(s.best)) {
		s.clients()
	}
}

// runsInFull reports whether each candidate costs about as much as a seed: its clients bring their own load, and they are real
// programs or are owed their time or their peers.
func (s *shrinker) runsInFull() bool {
	p, l := s.best, s.limits
	return len(p.Ops) == 0 && !p.GuestServers && (p.Root != nil || l != nil && (l.keep.Clients || l.needsDuration(p)))
}

// isCheapIfShort reports whether the cost of a run is that of clients that loop, and not that of starting real programs.
func isCheapIfShort(p *scenarios.Plan) bool {
	return len(p.Ops) == 0 && !p.GuestServers && p.Root == nil
}

// shorten tries the shortest plan in which every fault begins, and otherwise halves the duration.
func (s *shrinker) shorten() {
	least := shortestDuration
	for _, c := range s.best.Faults {
		least = max(least, c.At+aftermath)
	}
	endsBy := func(end clock.Span) bool {
		return end <= s.best.Duration*2/3 && s.try(func(p *scenarios.Plan) { endBy(p, end) })
	}
	endsBy(least)
	for endsBy(max(least, s.best.Duration/2)) {
	}
}

func (s *shrinker) resetSettings(p *scenarios.Plan) {
	p.Mixed, p.Beyond = 0, false
	knobs, _ := s.limits.resets()
	for _, back := range knobs {
		back(&p.Knobs)
	}
}

// mayDependOnTiming reports whether retime is worth its runs. One fault is usually the true cause.
func (s *shrinker) mayDependOnTiming() bool {
	p := s.best
	cheap := isCheapIfShort(p) && p.Duration <= 2*shortestDuration
	return len(p.Faults) > 1 || len(p.Faults) == 1 && cheap
}

// activeClients returns those that are not idle.
func activeClients(p *scenarios.Plan) (all []int) {
	for c := 1; c <= p.Clients; c++ {
		if !slices.Contains(p.Idle, c) {
			all = append(all, c)
		}
	}
	return all
}

func makeIdle(p *scenarios.Plan, clients ...int) {
	p.Idle = append(p.Idle, clients...)
	sorting.Values(p.Idle)
}

// retimeClients tries the plan without its last client, under other timings.
func (s *shrinker) retimeClients() {
	if active := activeClients(s.best); len(active) > 1 {
		s.lucky(fewNoises, func(p *scenarios.Plan) { makeIdle(p, active[len(active)-1]) })
	}
}

// retime tries no fault, and then each one alone, under other timings. Several faults that all seem to be needed often only
// decide a race.
func (s *shrinker) retime() {
	noises := uint64(fewNoises)
	if s.runsInFull() {
		if s.best.Root != nil { // another timing cannot begin from a checkpoint, and the guesses have tried single faults
			return
		}
		noises = 1
	}
	if s.lucky(noises, func(p *scenarios.Plan) { p.Faults = p.Faults[:0] }) || len(s.best.Faults) == 1 {
		return
	}
	for _, c := range slices.Backward(s.best.Faults) {
		if s.lucky(noises, func(p *scenarios.Plan) { p.Faults = []fault.Clause{c} }) {
			return
		}
	}
}

// narrowTargets tries a minority for each fault that hits most servers, because a failure that needs no more is worse.
func (s *shrinker) narrowTargets() {
	for i, c := range s.best.Faults {
		for _, simpler := range c.Simpler(s.best.Servers) {
			if s.best.Servers >= fewVoters && simpler.Who != c.Who && simpler.Who == fault.Minority() {
				s.try(func(p *scenarios.Plan) { p.Faults[i] = simpler })
			}
		}
	}
}
