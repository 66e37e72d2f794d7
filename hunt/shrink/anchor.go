package shrink

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Anchor lets the faults of a failing plan wait for what happened just before them, in the place of an
// instant, where the plan then fails as well. "When A has the lock" still means the same after a change
// that makes the program a millisecond faster, and "at 0.561s" does not. Seen is the evidence of the plan's
// run; fails and budget are as for Shrink.
func Anchor(p *scenarios.Plan, seen *history.Log, fails func(*scenarios.Plan) bool, budget int) *scenarios.Plan {
	s, all := &shrinker{best: p, fails: fails, left: budget}, sim.Occasions(seen)
	for i, c := range p.Faults {
		for _, o := range anchors(c, all) {
			if s.try(func(p *scenarios.Plan) { p.Faults[i] = anchored(c, o) }) {
				break
			}
		}
	}
	return s.best
}

// Which occasions are tried for a fault: the last few, if they are not long ago.
const (
	mostAnchors = 3
	longAgo     = time.Second
)

// anchors are those occasions, the last one first. What happens at the instant of the fault may be its doing.
func anchors(c fault.Clause, all []sim.Occasion) (near []sim.Occasion) {
	for _, o := range slices.Backward(all) {
		ago := clock.Instant(c.At).Sub(o.At)
		if !c.Waits() && 0 < ago && ago <= longAgo && o.At > clock.Instant(resolved.WarmUp) && len(near) < mostAnchors {
			near = append(near, o)
		}
	}
	return near
}

// anchored is the fault that begins at an occasion, and ends when it did.
func anchored(c fault.Clause, o sim.Occasion) fault.Clause {
	if c.For > 0 {
		c.For += clock.Span(clock.Instant(c.At).Sub(o.At).Round(time.Millisecond))
	}
	c.At, c.On, c.Of, c.Nth = 0, o.On, o.Of, o.Nth
	return c
}
