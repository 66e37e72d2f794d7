package cause

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// minSleep tells a goroutine that is stuck from one that has just paused, or waits for a reply.
const minSleep = 250 * time.Millisecond

// addLastActions adds where a process sleeps at the violation, and what it did before. Unless the run has stalled, that
// only shows why it did not give way.
func (c *chooser) addLastActions(process int, anchors []moment) {
	rank := c.involved[process]
	end := moment{process: process, position: held.Endless, at: c.At}
	if !c.Stalled && len(anchors) == 0 {
		if len(c.tree.pivots) == 0 { // see addBasis
			c.addTrail(end, rank+1)
		}
		return
	}
	if !c.Stalled {
		if rank += 2; process == anchors[0].process || rank > 2 {
			return
		}
	}
	for i, s := range c.sleeps(process) {
		c.add(Event{Sleep: s}, rank+i)
	}
	if ended := c.lastEnd(process); ended != nil && c.Stalled {
		c.add(Event{Sleep: ended}, rank+2)
	}
	c.addTrail(end, rank+1)
}

// sleepsAtViolation returns those of a process, and the ends of its goroutines, the latest first.
func (c *chooser) sleepsAtViolation(process int) (all []*recorded.Sleep) {
	a, at := c.index.Annotations, min(c.At, c.index.StoppedAt())
	if a == nil {
		return nil
	}
	for i := range a.Sleeps {
		if s := &a.Sleeps[i]; s.Client == process && at.Sub(s.From) >= minSleep && at <= s.Until {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b *recorded.Sleep) int { return cmp.Compare(b.From, a.From) })
	return all
}

func (c *chooser) lastEnd(process int) *recorded.Sleep {
	return held.First(c.sleepsAtViolation(process), func(s *recorded.Sleep) bool { return s.Ended })
}

// sleeps returns the places at which a process sleeps. That of the goroutine which made the evidence comes first.
func (c *chooser) sleeps(process int) (all []*recorded.Sleep) {
	for _, s := range c.sleepsAtViolation(process) {
		if !s.Ended && !slices.ContainsFunc(all, func(o *recorded.Sleep) bool { return o.Stack == s.Stack }) {
			all = append(all, s)
		}
	}
	if i := slices.IndexFunc(all, c.madeEvidence); i > 0 {
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	return all[:min(len(all), maxSleeps)]
}

// madeEvidence reports whether a sleeping goroutine began in the same function as one that made a cited declaration.
func (c *chooser) madeEvidence(s *recorded.Sleep) bool {
	a := c.index.Annotations
	sleeping := a.Stack(s.Stack)
	return len(sleeping) > 0 && slices.ContainsFunc(c.Facts, func(f *history.Fact) bool {
		declaring := a.Stack(a.SiteOf(f.Seq))
		return len(declaring) > 0 && !isPut(f) && declaring[len(declaring)-1].Function == sleeping[len(sleeping)-1].Function
	})
}

// demoteFollowers lowers the rank of a process that fell asleep where another already slept: it is probably queued behind that one.
func (c *chooser) demoteFollowers(processes []int) {
	var chief []*recorded.Sleep
	for _, p := range processes {
		if all := c.sleeps(p); len(all) > 0 && c.involved[p] == 0 {
			chief = append(chief, all[0])
		}
	}
	for _, s := range chief {
		if slices.ContainsFunc(chief, func(o *recorded.Sleep) bool { return o.Stack == s.Stack && o.From < s.From }) {
			c.involved[s.Client] = 2
		}
	}
}
