package cause

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// Culprit says who should have acted, and where. Any field may be zero.
type Culprit struct {
	Process int
	// Request is the one after which the program did not go on as it should have.
	Request *history.Op
	// Call is the site of a request in another protocol, which takes the place of Request.
	Call recorded.StackID
	// MadeUpFor says that Request got no reply, but was repeated with success. Its loss alone explains nothing.
	MadeUpFor bool
	// Wait is where the goroutine of that request sleeps. Without such a request it is the sleep of the best rank, and Last is
	// the request before it.
	Wait *recorded.Sleep
	Last *history.Op
}

// suspect adds a request as the one that may be to blame. Among equal ranks, the earlier call wins.
func (c *chooser) suspect(op *history.Op, rank int) {
	c.add(Event{Op: op}, rank).Suspect = true
	c.suspects = append(c.suspects, op)
}

// suspectFirst gives a request and its process the best rank. Its goroutine should have followed it up.
func (c *chooser) suspectFirst(op *history.Op) {
	c.blame(op.Client)
	c.suspect(op, 0)
	c.unrepaired = append(c.unrepaired, op)
}

// followStall finds who should have moved what is stuck, from the strongest evidence to the weakest.
func (c *chooser) followStall(anchors []moment) {
	if c.Named != nil {
		c.suspectFirst(c.Named)
	}
	for _, p := range c.processes() {
		c.addLostWatch(p)
		c.addSuspects(p)
	}
	if op := c.lostRequest(); op != nil && len(c.suspects) == 0 {
		c.suspectFirst(op)
	}
	if len(c.suspects) == 0 {
		c.addLastMover()
	}
	if op := c.silentReader(); op != nil && len(c.suspects) == 0 {
		c.suspectFirst(op)
	}
	if c.retried != nil && len(c.suspects) == 0 {
		c.suspectFirst(c.retried)
	}
	c.demoteFollowers(c.processes())
	if len(anchors) == 0 {
		c.demoteBystanders(c.processes())
	}
}

// addLastMover blames the process that last changed a node of a stuck item, if that came after its arrival: it has taken the
// item, and not finished it.
func (c *chooser) addLastMover() {
	var first, last *held.Transaction
	for _, x := range c.tree.changes {
		if slices.Contains(c.tree.itemNodes, x.Path) && x.in.Author != 0 {
			if first == nil {
				first = x.in
			}
			last = x.in
		}
	}
	if last == first {
		return
	}
	if op := c.tree.requestOf(last); op != nil {
		c.suspectFirst(op)
	}
}

// silentReader returns the last read of a goroutine that saw a node before the change which left something to do, and has done
// nothing about the nodes since. It was waiting for that change, or should have been. The result may be nil.
func (c *chooser) silentReader() *history.Op {
	trigger, found := c.onset()
	if !found && len(c.tree.pivots) > 0 {
		trigger.Fact = c.tree.pivots[0]
	}
	for _, p := range slices.Sorted(maps.Keys(c.trails)) {
		if trigger.Fact == nil || p == 0 {
			continue
		}
		if op := c.silentRead(p, trigger.Fact); op != nil {
			return op
		}
	}
	return nil
}

// sleepsThroughOnset reports whether a goroutine that relies on watches has missed the write with which a condition stopped holding.
func (c *chooser) sleepsThroughOnset() bool {
	read := c.silentReader()
	if read == nil || c.waitAfter(read) == nil {
		return false
	}
	return slices.ContainsFunc(c.trails[read.Client], func(m moment) bool {
		return m.Op != nil && m.Op.Watches && c.goroutines.same(c.goroutines.SiteOf(read.Call), c.goroutines.stackOf(m.Event))
	})
}

func (c *chooser) silentRead(process int, change *history.Fact) *history.Op {
	trail := c.trails[process]
	for i, m := range slices.Backward(trail) {
		if m.Op == nil || !wouldSee(m.Op, change) || m.Op.Zxid >= change.Zxid || !c.runsOn(m.Op) {
			continue
		}
		followsUp := func(later moment) bool {
			isOwn := later.Op != nil && !c.goroutines.differ(c.goroutines.stackOf(m.Event), c.goroutines.stackOf(later.Event))
			return isOwn && c.concerns(later.Event) && (later.Op.Zxid >= change.Zxid || later.Op.Path == m.Op.Path)
		}
		if !slices.ContainsFunc(trail[i+1:], followsUp) {
			return m.Op
		}
	}
	return nil
}

// runsOn reports whether the incarnation that made a request still runs at the violation.
func (c *chooser) runsOn(op *history.Op) bool {
	p := c.index.Process(op.Client)
	return p.Born < op.Call && (p.Returned == nil || p.Returned.At >= min(c.At, c.index.StoppedAt()))
}

// culprit prefers a suspect request to a sleep of the same rank. The steps must be sorted.
func (c *chooser) culprit() (found Culprit) {
	rankOf := func(e Event) int { return c.add(e, len(c.steps)).Rank }
	if len(c.suspects) > 0 {
		found.Request = slices.MinFunc(c.suspects, func(a, b *history.Op) int { return rankOf(Event{Op: a}) - rankOf(Event{Op: b}) })
	}
	var best *Step
	for i := range c.steps {
		if s := &c.steps[i]; s.Sleep != nil && (best == nil || s.Rank == best.Rank && s.Suspect && !best.Suspect) {
			best = s
		}
	}
	if op := found.Request; op != nil && (best == nil || rankOf(Event{Op: op}) <= best.Rank) {
		found.Process, found.Wait, found.MadeUpFor = op.Client, c.waitAfter(op), op == c.retried
		return found
	}
	if best == nil {
		return Culprit{}
	}
	found = Culprit{Process: best.Sleep.Client, Wait: best.Sleep}
	if last := c.lastRequest(best.Sleep); last != nil {
		found.Last = last.Op
	}
	return found
}

// waitAfter returns where the goroutine of a request is at the violation, or nil. Goroutines that one loop starts look alike,
// so one that has ended in the very call of the request comes first.
func (c *chooser) waitAfter(op *history.Op) *recorded.Sleep {
	all, site := c.sleepsAtViolation(op.Client), c.goroutines.SiteOf(op.Call)
	if s := held.First(all, func(s *recorded.Sleep) bool { return s.Ended && s.Stack == site && s.From >= op.CallAt }); s != nil {
		return s
	}
	return held.First(all, func(s *recorded.Sleep) bool { return !s.Ended && c.made(s, op.Client, op.Call) })
}
