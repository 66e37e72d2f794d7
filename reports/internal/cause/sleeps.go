package cause

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// minSleep tells a goroutine that is stuck from one that has just paused, or waits for a reply.
const minSleep = 250 * time.Millisecond

// maxPause is the longest time.Sleep that counts as the pause of a polling loop.
const maxPause = 5 * time.Second

// maxReaction is how soon after a change a goroutine falls asleep again, if that change woke it.
const maxReaction = time.Second

// addLastActions adds where a process sleeps at the violation, and what it did before. Unless the run has stalled, that
// only shows why a holder did not give way.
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
	sleepRank := rank
	for _, s := range c.sleeps(process) {
		suspect := c.isSuspect(s)
		if !suspect && c.Stalled && c.isIdle(s) {
			c.add(Event{Sleep: s}, rank+3)
		} else if suspect || c.Stalled {
			c.add(Event{Sleep: s}, sleepRank).Suspect = suspect && c.Stalled
			sleepRank++
		}
		if suspect && c.Stalled && end.Sleep == nil {
			end.Sleep = s
			if last := c.lastRequest(s); last != nil {
				c.add(*last, rank+1)
			}
		}
	}
	if ended := c.lastEnd(process); ended != nil && c.Stalled {
		c.add(Event{Sleep: ended}, rank+2)
	}
	c.addTrail(end, rank+1)
}

// lastRequest returns that of a sleeping goroutine, whichever node it is on: that is often what it waits for.
func (c *chooser) lastRequest(s *recorded.Sleep) *Event {
	for _, m := range slices.Backward(c.trails[s.Client]) {
		if m.at <= s.From && c.goroutines.same(s.Stack, c.goroutines.stackOf(m.Event)) {
			return &m.Event
		}
	}
	return nil
}

// sleepsAtViolation returns those of a process, and the ends of its goroutines, the latest first.
func (c *chooser) sleepsAtViolation(process int) (all []*recorded.Sleep) {
	a, at := c.index.Annotations, c.end
	if a == nil {
		return nil
	}
	for i := range a.Sleeps {
		if s := &a.Sleeps[i]; s.Client == process && at.Sub(s.From) >= minSleep && at <= s.Until {
			all = append(all, s)
		}
	}
	sorting.Stable(all, func(a, b *recorded.Sleep) int { return cmp.Compare(b.From, a.From) })
	return all
}

func (c *chooser) lastEnd(process int) *recorded.Sleep {
	return held.First(c.sleepsAtViolation(process), func(s *recorded.Sleep) bool { return s.Ended })
}

// sleeps returns the places at which a process is stuck. That of a suspect goroutine comes first, even if it has ended.
func (c *chooser) sleeps(process int) (all []*recorded.Sleep) {
	candidates := c.sleepsAtViolation(process)
	if len(c.leads) > 0 && c.leads[0].Process == process && c.leads[0].Wait != nil && c.leads[0].Wait.Ended {
		return []*recorded.Sleep{c.leads[0].Wait} // where its other goroutines sleep explains nothing
	}
	for _, s := range candidates {
		if !s.Ended && !c.isPause(s) && s.In != "Client.awaitEnd" && !slices.ContainsFunc(all, func(o *recorded.Sleep) bool { return o.Stack == s.Stack }) {
			all = append(all, s)
		}
	}
	if slices.ContainsFunc(candidates, func(s *recorded.Sleep) bool { return !s.Ended && !waitsForGoroutines(s) }) {
		all = slices.DeleteFunc(all, waitsForGoroutines)
	}
	if i := slices.Index(all, cmp.Or(held.First(all, c.isOfLead), held.First(all, c.madeEvidence), held.First(all, c.sawOnset))); i >= 0 {
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	} else if s := held.First(candidates, c.isSuspect); s != nil && s.Ended && c.Stalled && c.lastRequest(s) != nil {
		all = slices.Insert(all, 0, s)
	}
	return all[:min(len(all), maxSleeps)]
}

func waitsForGoroutines(s *recorded.Sleep) bool {
	return slices.Contains([]string{"sync.WaitGroup.Wait", "Thread.join"}, s.In)
}

func waitsForTime(s *recorded.Sleep) bool {
	return slices.Contains([]string{"time.Sleep", "time.sleep", "Thread.sleep", "TimeUnit.sleep"}, s.In)
}

// isIdle reports whether a sleep is that of a main function that keeps its process alive, or of a thread that waits at the same
// place in another process.
func (c *chooser) isIdle(s *recorded.Sleep) bool {
	isShared := slices.ContainsFunc(c.index.Annotations.Sleeps, func(o recorded.Sleep) bool {
		return o.Client != s.Client && o.Stack == s.Stack && o.Until >= c.end
	})
	return isShared && len(c.leads) > 0 || waitsForTime(s) && len(c.goroutines.Stack(s.Stack)) == 1
}

// isPause reports whether a stall merely ends between two rounds of a polling loop.
func (c *chooser) isPause(s *recorded.Sleep) bool {
	if !c.Stalled || !waitsForTime(s) || c.end.Sub(s.From) > maxPause {
		return false
	}
	return slices.ContainsFunc(c.index.Annotations.Sleeps, func(o recorded.Sleep) bool {
		return o.Client == s.Client && o.Stack == s.Stack && o.Until <= s.From
	})
}

func (c *chooser) isSuspect(s *recorded.Sleep) bool {
	return c.isOfLead(s) || c.madeEvidence(s) || c.sawOnset(s)
}

// sawOnset reports whether the last request of a goroutine before it fell asleep was a read that showed the change which broke
// a condition. So it could have repaired that.
func (c *chooser) sawOnset(s *recorded.Sleep) bool {
	x, found := c.onset()
	if !found || s.Ended || s.From < x.At || s.From.Sub(x.At) > maxReaction {
		return false
	}
	last := c.lastRequest(s)
	return last != nil && last.Op != nil && wouldSee(last.Op, x.Fact)
}

func (c *chooser) madeEvidence(s *recorded.Sleep) bool {
	return slices.ContainsFunc(c.Facts, func(f *history.Fact) bool { return !isPut(f) && c.made(s, f.Client, f.Seq) }) ||
		slices.ContainsFunc(c.Ops, func(op *history.Op) bool { return c.made(s, op.Client, op.Call) })
}

// made reports whether a sleeping goroutine made the request or declaration of a process at a position.
func (c *chooser) made(s *recorded.Sleep, process int, position uint64) bool {
	return process == s.Client && c.goroutines.same(s.Stack, c.goroutines.SiteOf(position))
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
		follows := slices.ContainsFunc(chief, func(o *recorded.Sleep) bool { return o.Stack == s.Stack && o.From < s.From })
		if follows && (len(c.leads) == 0 || c.leads[0].Process != s.Client) {
			c.involved[s.Client] = 2
		}
	}
}
