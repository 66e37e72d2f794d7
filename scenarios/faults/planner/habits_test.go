package planner

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

func TestWhichSeedsWaitForHabits(t *testing.T) {
	const seeds = 12
	polls := []habits.Habit{{Class: habits.Class{Kind: habits.List, Of: "/jobs"}, Gap: clock.Span(time.Second), Processes: 2}}
	count := func(first *habits.Resumed) (learning, waiting int) {
		for seed := range uint64(seeds) {
			p := New(seed+1, func(t Try) Outline { return Outline{Exists: t.Pattern == "" || t.Pattern == Habits} })
			for try, ok := p.Next(); ok; try, ok = p.Next() {
				seen := patterns.Observation{Complete: true}
				switch {
				case try.OfRoot:
					seen.Habits, learning = polls, learning+1
				case try.Repeats != nil:
					assert.Equal(t, polls, try.Aim.Habits)
					waiting++
				default:
					seen.Resumed = first
				}
				p.Learn(try, seen)
			}
		}
		return learning, waiting
	}
	learning, waiting := count(nil)
	assert.Zero(t, learning+waiting, "below level 2")
	_, waiting = count(&habits.Resumed{Classes: polls})
	assert.Zero(t, waiting, "the first run has shown the habit")
	_, waiting = count(&habits.Resumed{Watched: clock.Span(time.Minute)})
	assert.Equal(t, seeds, waiting, "the habit is overdue")
	_, waiting = count(&habits.Resumed{})
	assert.Equal(t, seeds/2, waiting, "the first run has ended too early to tell")
	_, waiting = count(&habits.Resumed{Undeclared: true})
	assert.Equal(t, seeds, waiting, "nothing else checks progress")
}
