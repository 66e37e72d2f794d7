package planner

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// Habits is the Pattern of the run that shows the habits, and of the one that waits for them.
const Habits = "habits"

// ended is a run of the seed that could be repeated with a wait for the habits.
type ended struct {
	try     Try
	resumed *habits.Resumed
}

// planHabits is called when the seed's other runs are over. It puts at most one run at the head of the queue, or else returns the
// observing run that it needs to decide that.
func (p *Planner) planHabits() (missing *Try) {
	learning := RootOf(p.seed, false)
	learning.Pattern = Habits
	seen, known := p.observed[learning.Run]
	if !known {
		return &learning
	}
	if chosen, found := p.worthRepeating(seen.Habits); found {
		aim := &patterns.Observation{Habits: seen.Habits}
		p.queue = slices.Insert(p.queue, 0, Try{Run: Run{Seed: p.seed, Pattern: Habits}, Purpose: Search, Aim: aim, Repeats: &chosen})
	}
	p.ended = nil
	return nil
}

// worthRepeating prefers a run in which a habit is overdue. The others have mostly ended too early to tell, and repeating one
// in every seed is worth its cost only if the test has no other check of progress.
func (p *Planner) worthRepeating(all []habits.Habit) (Try, bool) {
	if i := slices.IndexFunc(p.ended, func(e ended) bool { return e.resumed.Misses(all) }); i >= 0 {
		return p.ended[i].try, true
	}
	for _, e := range slices.Backward(p.ended) {
		isDue := patterns.AwaitsHabits(p.seed, e.try.Pattern) || e.resumed.Undeclared && e.try.Pattern == ""
		if isDue && !e.resumed.Shows(all) {
			return e.try, true
		}
	}
	return Try{}, false
}
