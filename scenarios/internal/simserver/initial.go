package simserver

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/txnlog"
	"github.com/zoobreak/zoobreak/wire"
)

// maxInitialBytes bounds an imported tree. Every start of a server in every run loads all of it,
// and a follower must be able to receive it within the time limits of a simulated ensemble.
const maxInitialBytes = 16 << 20

// InitialTree is the state of the servers before a run. It is shared by all runs, and never changed.
type InitialTree struct {
	snapshot []byte
	Hash     string
	Znodes   []history.Znode
}

// NewInitialTree builds the tree of imported nodes.
func NewInitialTree(nodes []tree.Stored) (*InitialTree, error) {
	nodes = slices.Clone(nodes)
	for i := range nodes {
		n := &nodes[i]
		n.Czxid, n.Mzxid, n.Pzxid, n.Owner = 0, 0, 0, 0
	}
	t, err := tree.Build(0, nodes)
	if err != nil {
		return nil, err
	}
	initial := &InitialTree{snapshot: t.Snapshot()}
	if size := len(initial.snapshot); size > maxInitialBytes {
		return nil, fmt.Errorf("the %d znodes take %d MiB, and a simulation can start from at most %d MiB; use a copy without the subtrees that the test does not need",
			t.Len(), size>>20, maxInitialBytes>>20)
	}
	initial.Hash = fmt.Sprintf("%.8x", sha256.Sum256(initial.snapshot))
	for _, stored := range nodes {
		n := t.Node(stored.Path)
		if stored.Path != tree.ConfigPath {
			open := acl.Policy{}.Allowed(t.ACL(n), wire.PermRead, nil)
			z := history.Znode{Path: stored.Path, Version: n.Version(), Data: n.Data, Restricted: !open}
			z.Stat = n.Stat()
			initial.Znodes = append(initial.Znodes, z)
		}
	}
	return initial, nil
}

// Tree implements txnlog.Seed.
func (t *InitialTree) Tree() (*tree.Tree, error) { return tree.Load(t.snapshot) }

// Files returns how the servers use their disks. Each chunk of a snapshot costs a sync, so a large
// tree has larger chunks.
func (t *InitialTree) Files() txnlog.Config {
	c := smallFiles
	if t != nil {
		c.Seed, c.ChunkBytes = t, max(c.ChunkBytes, len(t.snapshot)/8)
	}
	return c
}

// smallFiles makes a short run roll its log, make more room, and let go of old files.
var smallFiles = txnlog.Config{RollBytes: 16 << 10, Preallocate: 4 << 10, KeepSnapshots: 2, ChunkBytes: 1 << 10}
