package properties

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// checkAlways reports the first violation of each invariant, in the order of time.
func (set Set) checkAlways(log *history.Log, c *outcome.Check) {
	invariants, s := set.evaluations(recorded.Always)
	if len(invariants) == 0 {
		return
	}
	order, states := set.newReplay(log, s), 0
	for _, e := range invariants {
		e.witness.start = *order
	}
	for end := firstForcedChange(held.Of(log)); order.next(end); {
		states++
		for _, e := range invariants {
			if !e.holds() {
				continue
			}
			e.update()
			e.noteResult()
			if !e.failed {
				continue
			}
			f, when := e.finding(always), fmt.Sprintf("the loss of data at %s", order.at)
			if s.last != nil {
				when = commitText(log, &s.last.Commit)
			}
			f.Message = fmt.Sprintf("%q does not hold after %s: %s", e.property.Name, when, e.message)
			report(c, f)
		}
	}
	c.Reason = order.gap
	for _, e := range invariants {
		if e.panicked != nil {
			report(c, *e.panicked)
		}
		tally := e.tally(states)
		e.describePaths(&tally, log)
		c.Properties = append(c.Properties, tally)
		e.finish(!e.holds())
	}
}
