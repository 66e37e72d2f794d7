package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// ensembleConfig is the node that Curator reads and watches in each session, whatever the program does.
const ensembleConfig = "/zookeeper/config"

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
		if !c.hasExpired(s) || found == maxTroubles {
			continue
		}
		c.addSessionEnd(s, rank)
		c.addLostClaims(s, process, rank)
		i := slices.IndexFunc(c.index.Ops, func(op history.Op) bool {
			return op.Session == s.ID && op.Name == history.Handshake && op.Status == history.Fail && op.Return <= c.Until
		})
		if i >= 0 {
			c.add(Event{Op: &c.index.Ops[i]}, rank+1)
		}
		rank, found = rank+2, found+1
	}
}

// addLostClaims adds how the process that breaks an invariant had got the nodes that the invariant read, if they ended with its session.
// It may still rely on that reply.
func (c *chooser) addLostClaims(s *held.Session, process, rank int) {
	if c.Stalled || c.rankOf(process) != 0 {
		return
	}
	for _, n := range c.index.Nodes() {
		wasRead := slices.ContainsFunc(c.Reads, func(r recorded.NodeRead) bool { return r.Path == string(n.Path) })
		if n.Session != s.ID || n.Removal != held.WithSession || n.Deleted > c.Until || !wasRead {
			continue
		}
		if op := c.lastRequestOn(n); op != nil {
			c.add(Event{Op: op}, rank).Needed = true
		}
	}
}

// addSessionEnd adds the fact with which a session ends, with the watches and nodes that it had. The program may have closed it
// itself, as Curator does.
func (c *chooser) addSessionEnd(s *held.Session, rank int) *Step {
	end := cmp.Or(s.Expired, held.First(s.Closings, func(*history.Fact) bool { return true }), s.Closed)
	step := c.add(Event{Fact: end}, rank)
	step.LostWatches, step.LostNodes = nil, nil
	for _, w := range c.index.Watches() {
		lost := string(w.Set.Path)
		if w.Set.Session == s.ID && w.Fired == nil && lost != ensembleConfig && !slices.Contains(step.LostWatches, lost) {
			step.LostWatches = append(step.LostWatches, lost)
		}
	}
	for _, n := range c.index.Nodes() {
		if c.hasExpired(s) && n.Session == s.ID && n.Removal == held.WithSession && n.Deleted <= c.Until {
			step.LostNodes = append(step.LostNodes, string(n.Path))
		}
	}
	return step
}
