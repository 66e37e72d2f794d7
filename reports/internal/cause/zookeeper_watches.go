package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

func isSetWatches(op *history.Op) bool {
	return op != nil && (op.Name == wire.OpSetWatches.String() || op.Name == wire.OpSetWatches2.String())
}

// addWatches completes each watch of which a step was chosen: when it was set, set again, and fired.
func (c *chooser) addWatches() {
	chosen := slices.Clone(c.steps)
	for _, w := range c.index.Watches() {
		for _, s := range chosen {
			if s.Op != w.Set && (s.Fact == nil || s.Fact != w.Fired) {
				continue
			}
			c.add(Event{Op: w.Set}, s.Rank+1)
			if again := held.Last(w.SetAgain, func(op *history.Op) bool { return op.Call <= c.Until }); again != nil {
				c.add(Event{Op: again}, s.Rank+1)
			}
			if w.Fired == nil && c.Stalled {
				c.addAwaited(w, s.Rank+1)
			}
			if w.Fired != nil && w.Fired.Seq <= c.Until {
				c.add(Event{Fact: w.Fired}, s.Rank+1)
			}
		}
	}
}

// addAwaited adds the last change of what a watch that never fired is on. The program may wait for what had happened by then.
func (c *chooser) addAwaited(w *held.Watch, rank int) {
	for _, x := range slices.Backward(c.tree.changes) {
		if wouldSee(w.Set, x.Fact) {
			c.addChange(x, rank)
			return
		}
	}
}

// addLostSessions adds the last expiries of a process's sessions, with the watches and nodes that they ended, and when
// it learned of them.
func (c *chooser) addLostSessions(process int) {
	rank, found := c.involved[process]+1, 0
	for _, s := range slices.Backward(c.index.Sessions(process)) {
		if s.Expired == nil || s.Expired.Seq > c.Until || found == maxTroubles {
			continue
		}
		c.addSessionEnd(s, s.Expired, rank)
		i := slices.IndexFunc(c.index.Ops, func(op history.Op) bool {
			return op.Session == s.ID && op.Name == history.Handshake && op.Status == history.Fail && op.Return <= c.Until
		})
		if i >= 0 {
			c.add(Event{Op: &c.index.Ops[i]}, rank+1)
		}
		rank, found = rank+2, found+1
	}
}

// addSessionEnd adds the fact with which a session ends, with the watches and nodes that it had.
func (c *chooser) addSessionEnd(s *held.Session, end *history.Fact, rank int) {
	step := c.add(Event{Fact: end}, rank)
	step.LostWatches, step.LostNodes = nil, nil
	for _, w := range c.index.Watches() {
		if w.Set.Session == s.ID && w.Fired == nil && !slices.Contains(step.LostWatches, string(w.Set.Path)) {
			step.LostWatches = append(step.LostWatches, string(w.Set.Path))
		}
	}
	for _, n := range c.expiredNodes(s) {
		step.LostNodes = append(step.LostNodes, string(n.Path))
	}
}

// addLostWatch suspects the last watch of a process on a node of the violation, if it ended with its session and the process has
// missed a change since. The program may have closed that session itself, as Curator does.
func (c *chooser) addLostWatch(process int) {
	var later []*held.Watch
	for _, w := range slices.Backward(c.index.Watches()) {
		if w.Set.Client != process || w.Set.Call > c.Until || !c.tree.near(w.Set.Path) {
			continue
		}
		replaces := func(o *held.Watch) bool { // a waiter in a line watches another node each time
			return o.Set.Path == w.Set.Path || !w.Children && !o.Children && parent(w.Set.Path) != "/" && parent(o.Set.Path) == parent(w.Set.Path)
		}
		if !slices.ContainsFunc(later, replaces) && c.missesChange(w) {
			s, rank := c.index.Session(w.Set.Session), c.involved[process]
			c.suspect(w.Set, rank)
			c.unrepaired = append(c.unrepaired, w.Set)
			c.addSessionEnd(s, cmp.Or(s.Expired, held.First(s.Closings, func(*history.Fact) bool { return true }), w.Lost), rank)
			return
		}
		later = append(later, w)
	}
}

// missesChange reports whether a watch was lost, its node has changed, and its process runs on without having read it again.
func (c *chooser) missesChange(w *held.Watch) bool {
	if w.Lost == nil || w.Lost.Seq > c.Until || !c.runsOn(w.Set) {
		return false
	}
	for _, x := range slices.Backward(c.tree.changes) {
		if wouldSee(w.Set, x.Fact) {
			return !slices.ContainsFunc(c.trails[w.Set.Client], func(m moment) bool {
				return m.Op != nil && m.Op.Path == w.Set.Path && wouldSee(m.Op, x.Fact) && m.Op.Zxid >= x.Zxid
			})
		}
	}
	return false
}
