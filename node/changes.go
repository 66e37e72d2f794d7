package node

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// reportChanges reports each node that a transaction has changed, as it is in t after the whole transaction.
func (n *Node) reportChanges(t *tree.Tree, z wire.Zxid, changes []tree.Change) {
	if !n.cfg.ReportChanges {
		return
	}
	for _, c := range changes {
		state := &history.Guest{Missing: true, Event: wire.NodeDeleted}
		if node := t.Node(c.Path); node != nil && c.Type != wire.NodeDeleted {
			state = &history.Guest{Data: history.Abridge(node.Data), Whole: node.Data, Event: c.Type}
		}
		n.fact(history.Fact{Kind: history.NodeChanged, Zxid: z, Path: c.Path, Session: c.Ephemeral, Guest: state})
	}
}
