package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// An ephemeral node outlives its client's move to a new session. This file finds the request by which the program took it for its own.

// findOf returns the request of another session that is likeliest to have made the owner of a node rely on it, or nil. A create that
// was refused says most. Next comes a request that the old session did not make as well, because routine work decides nothing. A
// routine write is never the one.
func (c *chooser) findOf(n *held.Node) *history.Op {
	var routine, finds []*history.Op
	for _, op := range c.sent[n.Client] {
		switch {
		case op.Path != n.Path || op.Call < n.Created || op.Call > n.Deleted:
		case op.Session == n.Session && op.Status == history.OK:
			routine = append(routine, op)
		case op.Session != n.Session && held.IsAnswered(op) && op.Code != wire.NoNode:
			finds = append(finds, op)
		}
	}
	unusual := slices.DeleteFunc(slices.Clone(finds), func(op *history.Op) bool {
		return slices.ContainsFunc(routine, func(o *history.Op) bool { return c.placeOf(o) == c.placeOf(op) })
	})
	return cmp.Or(held.Last(finds, held.IsCreate), held.First(unusual, isRead), cmp.Or(unusual...), held.Last(finds, isRead))
}

// findsOfOldNodes returns Cause.Finds.
func (c *chooser) findsOfOldNodes() map[*held.Session]*history.Op {
	finds := map[*held.Session]*history.Op{}
	for _, n := range c.index.Nodes() {
		if n.Removal == held.ByRequest || c.index.Session(n.Session).Expired == nil || !c.tree.near(n.Path) {
			continue
		}
		if op := c.findOf(n); op != nil {
			finds[c.index.Session(n.Session)] = op
		}
	}
	return finds
}
