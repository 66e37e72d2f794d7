package properties

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// condition is the course of something that must come to hold: a function of the tree, or a statement of one incarnation.
type condition struct {
	tally    recorded.Property
	broken   bool
	since    clock.Instant // when it last came to hold; 0 if it always has
	brokeAt  clock.Instant // when it last stopped holding
	relapses int           // how often it stopped holding during the wait
	ended    bool          // its program has, its function has panicked, or a statement about it was unreadable
	overdue  bool          // its program has ended, and had made it true too late or never; the finding is complete

	finding outcome.Finding // about the last time that it did not hold
	reason  string

	function *evaluation // nil for a statement
}

func (c *condition) observe(holds bool, at clock.Instant, w *recorded.Wait) {
	if holds && c.broken {
		c.since = at
	}
	if !holds && !c.broken {
		c.brokeAt = at
		if at > w.Since {
			c.relapses++
		}
	}
	c.broken = !holds
}

// stableAt returns the earliest instant by which it can have held for long enough.
func (c *condition) stableAt(end *history.Fact) clock.Instant {
	if c.broken {
		return end.At.Add(end.Guest.Wait.Stay)
	}
	return c.since.Add(end.Guest.Wait.Stay)
}

// decidedAt returns the earliest instant at which it can pass or fail.
func (c *condition) decidedAt(end *history.Fact) clock.Instant {
	limit := end.Guest.Wait.Since.Add(end.Guest.Wait.Converge)
	switch {
	case c.ended, c.since > limit && c.relapses > 0:
		return end.At
	case c.broken:
		return min(c.stableAt(end), limit)
	}
	return c.stableAt(end)
}

func (set Set) checkEventually(log *history.Log, check *outcome.Check) {
	awaited := endOfWait(log)
	if awaited == nil {
		check.Properties = set.skippedConditions(log)
		return
	}
	end := endOfConditions(log, awaited)
	conditions, gap := set.conditions(log, end)
	check.Reason = gap
	for _, c := range conditions {
		check.Properties = append(check.Properties, c.tally)
		before := len(check.Findings)
		switch f := c.finding; {
		case f.Rule == PanicRule || c.overdue:
			report(check, f)
		case !c.ended && c.stableAt(end) > end.At:
			f.Message, f.Evidence = c.describe(end), append(f.Evidence, awaited.Seq)
			if f.Property != nil {
				set.addOnset(log, &f, end.Seq)
			}
			report(check, f)
		}
		if c.function != nil {
			c.function.finish(len(check.Findings) > before)
		}
	}
}

func (c *condition) describe(end *history.Fact) string {
	w := end.Guest.Wait
	waited := end.At.Sub(w.Since).Round(time.Second)
	if c.broken && c.relapses <= 1 {
		return fmt.Sprintf("%q does not hold at %s, after %s without faults: %s", c.tally.Name, end.At, waited, c.reason)
	}
	return fmt.Sprintf("%q does not stay true for %s, even after %s without faults: %s", c.tally.Name, w.Stay, waited, c.reason)
}

func (set Set) skippedConditions(log *history.Log) (all []recorded.Property) {
	for _, p := range set.OfTree {
		if p.Kind == recorded.Eventually {
			all = append(all, recorded.Property{Kind: p.Kind, Name: p.Name})
		}
	}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == factkind.DeclaredEventually && statementOf(f) != nil {
			all = append(all, recorded.Property{Kind: recorded.Eventually, Name: statementOf(f).Name})
		}
	}
	return all
}

// conditions follows all of them up to the end of a wait. Gap says why those of the tree are left out, if they are.
func (set Set) conditions(log *history.Log, end *history.Fact) (all []*condition, gap string) {
	all, gap = set.treeConditions(log, end)
	return append(all, statedConditions(log, end)...), gap
}

func (set Set) treeConditions(log *history.Log, end *history.Fact) (all []*condition, gap string) {
	functions, s := set.evaluations(recorded.Eventually)
	if len(functions) == 0 {
		return nil, ""
	}
	order, w := set.newReplay(log, s), end.Guest.Wait
	for _, e := range functions {
		e.witness = witness{start: *order, since: w.Since}
		all = append(all, &condition{function: e})
	}
	order.skipTo(w.Since)
	for more := true; more; more = order.next(end.Seq) {
		for i, e := range functions {
			updated := e.update()
			e.noteResult()
			if !updated {
				continue
			}
			if all[i].observe(!e.failed, order.at, w); e.failed {
				all[i].finding, all[i].reason = e.finding(eventually), e.message
			}
		}
	}
	if order.gap != "" {
		return nil, order.gap
	}
	for i, e := range functions {
		all[i].tally = e.tally(1)
		if end.Seq != held.Endless { // a run that still waits needs no paths
			e.describePaths(&all[i].tally, log)
		}
		if e.panicked != nil {
			all[i].finding, all[i].ended = *e.panicked, true
		} else if e.failed && end.Seq != held.Endless {
			set.spareEnding(log, e.property, all[i], end)
		}
	}
	return all, ""
}
