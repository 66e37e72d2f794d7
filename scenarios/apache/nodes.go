package apache

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/wire"
)

// nodes is a tree without its root. Unlike tree.Tree it takes any transaction, since a faulty leader may commit one that does not fit.
type nodes map[wire.Path]node

type node struct {
	data              string
	created, modified wire.Zxid
	version           int32
	owner             wire.SessionID
}

func (n node) String() string {
	return fmt.Sprintf("%q (version %d, czxid %s, mzxid %s)", history.Abridge([]byte(n.data)), n.version, n.created, n.modified)
}

func (t nodes) paths() []wire.Path { return sorting.Keys(t) }

// apply returns what the transaction has changed.
func (t nodes) apply(x tree.Txn) (changes []tree.Change) {
	remove := func(p wire.Path) {
		changes = append(changes, tree.Change{Type: wire.NodeDeleted, Path: p, Ephemeral: t[p].owner})
		delete(t, p)
	}
	for _, op := range zkdata.Operations(x) {
		switch n, exists := t[op.Path]; {
		case op.Op == wire.OpCreate || op.Op == wire.OpCreateContainer || op.Op == wire.OpCreateTTL:
			n = node{data: string(op.Data), created: op.Zxid, modified: op.Zxid}
			if op.Ephemeral {
				n.owner = op.Session
			}
			t[op.Path], changes = n, append(changes, tree.Change{Type: wire.NodeCreated, Path: op.Path, Ephemeral: n.owner})
		case op.Op == wire.OpSetData && exists:
			n.data, n.modified, n.version = string(op.Data), op.Zxid, op.Version
			t[op.Path], changes = n, append(changes, tree.Change{Type: wire.NodeDataChanged, Path: op.Path, Ephemeral: n.owner})
		case (op.Op == wire.OpDelete || op.Op == wire.OpDeleteContainer) && exists:
			remove(op.Path)
		case op.Op == wire.OpCloseSession:
			for _, p := range slices.Concat(op.Deletes, t.paths()) { // watchers are notified in the order of the list
				if n, exists := t[p]; exists && n.owner == op.Session {
					remove(p)
				}
			}
		}
	}
	return changes
}

// factsOf returns the facts of the changes that transaction z has just made.
func (t nodes) factsOf(z wire.Zxid, changes []tree.Change) (all []history.Fact) {
	for _, c := range changes {
		f := history.Fact{Kind: history.NodeCreated, Zxid: z, Path: c.Path, Session: c.Ephemeral}
		if c.Type == wire.NodeDeleted {
			f.Kind = history.NodeDeleted
		}
		if c.Ephemeral != 0 && c.Type != wire.NodeDataChanged {
			all = append(all, f)
		}
		f.Kind, f.Guest = history.NodeChanged, &history.Guest{Missing: true, Event: wire.NodeDeleted}
		if n, exists := t[c.Path]; exists && c.Type != wire.NodeDeleted {
			f.Guest = &history.Guest{Data: history.Abridge([]byte(n.data)), Whole: []byte(n.data), Event: c.Type}
		}
		all = append(all, f)
	}
	return all
}
