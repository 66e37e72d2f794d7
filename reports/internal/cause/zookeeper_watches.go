package cause

import (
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
		var lost []string
		for _, w := range c.index.Watches() {
			if w.Set.Session == s.ID && w.Fired == nil && !slices.Contains(lost, string(w.Set.Path)) {
				lost = append(lost, string(w.Set.Path))
			}
		}
		expiry := c.add(Event{Fact: s.Expired}, rank)
		expiry.LostWatches = lost
		for _, n := range c.expiredNodes(s) {
			expiry.LostNodes = append(expiry.LostNodes, string(n.Path))
		}
		i := slices.IndexFunc(c.index.Ops, func(op history.Op) bool {
			return op.Session == s.ID && op.Name == history.Handshake && op.Status == history.Fail && op.Return <= c.Until
		})
		if i >= 0 {
			c.add(Event{Op: &c.index.Ops[i]}, rank+1)
		}
		rank, found = rank+2, found+1
	}
}
