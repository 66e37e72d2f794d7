package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// delayRuns is how many runs the search among delays may make, whatever they cost. A report with a hundred delays explains nothing.
const delayRuns = 40

func isSlowThread(c fault.Clause) bool { return c.Kind == fault.SlowThread }

// nameDelays replaces the slow threads that a plan draws by the few delays that matter, and adapts the clues to that plan.
func (s *shrinking) nameDelays(p *scenarios.Plan) *scenarios.Plan {
	if !slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return isSlowThread(c) && c.Point == "" }) {
		return p
	}
	run := s.clues
	if run == nil {
		run = s.cluesOf(p)
	}
	if run == nil {
		return p
	}
	best, limit := p, min(s.Runs, s.found.Runs+delayRuns)
	search := delaySearch{others: slices.DeleteFunc(slices.Clone(p.Faults), isSlowThread)}
	search.fails = func(faults []fault.Clause) bool {
		c := *p
		c.Faults = faults
		if s.found.Runs >= limit || c.Validate() != nil || !s.fails(&c) {
			return false
		}
		best = &c
		return true
	}
	search.run(delaysBefore(run, s.signature))
	if s.clues != nil {
		s.clues = s.clues.For(p.Faults, best.Faults)
	}
	s.leastRuns = s.found.Runs + fewestShrinkRuns
	return best
}

// cluesOf runs a plan that no hunt has just run.
func (s *shrinking) cluesOf(p *scenarios.Plan) *shrink.Clues {
	if !s.affordable() {
		return nil
	}
	s.found.Runs++
	out, err := s.runner.Outcome(s.found.of.Trial(trial.Inspect, p, trial.History))
	s.err = cmp.Or(s.err, err)
	if err != nil {
		return nil
	}
	return shrink.ReadClues(p.Faults, out.History, out)
}

// delaysBefore returns those that began no later than the last evidence of a finding.
func delaysBefore(run *shrink.Clues, signature string) (all []fault.Clause) {
	evidence := run.Evidence[signature]
	for _, d := range run.Delays {
		if len(evidence) == 0 || d.Begin <= evidence[len(evidence)-1].End {
			all = append(all, d.Fault)
		}
	}
	return all
}

// delaySearch tries parts of a failing plan. The last one that fails is the smallest.
type delaySearch struct {
	fails  func([]fault.Clause) bool
	others []fault.Clause // the faults that are no delays
}

func (d *delaySearch) try(delays ...[]fault.Clause) bool {
	return d.fails(append(append([]fault.Clause{}, d.others...), slices.Concat(delays...)...))
}

// run takes delays in the order of time. It bisects for the fewest, from the first on, with which the plan fails: unlike any other
// subset, those leave the run as it was. The last of them is needed, and the search goes on among the earlier ones.
func (d *delaySearch) run(delays []fault.Clause) {
	var needed []fault.Clause
	for !d.suffice(needed) && len(delays) > 0 {
		tooFew, enough := 0, len(delays)
		for enough-tooFew > 1 {
			if n := (tooFew + enough) / 2; d.try(delays[:n], needed) {
				enough = n
			} else {
				tooFew = n
			}
		}
		delays, needed = delays[:enough-1], slices.Insert(needed, 0, delays[enough-1])
		if len(needed) == 1 && d.sufficesElsewhere(needed[0]) {
			return
		}
	}
}

// suffice tries some delays without the other faults, and then with them.
func (d *delaySearch) suffice(delays []fault.Clause) bool {
	return len(delays) > 0 && len(d.others) > 0 && d.fails(slices.Clone(delays)) || d.try(delays)
}

// sufficesElsewhere tries a delay alone and at full length, at its own visit and at the first. Often the other faults have
// only moved a rival into its window.
func (d *delaySearch) sufficesElsewhere(c fault.Clause) bool {
	c.Extra = max(c.Extra, patterns.LongestDelay)
	early := c
	early.At, early.Visit = 0, 1
	return d.fails([]fault.Clause{c}) || early != c && d.fails([]fault.Clause{early})
}
