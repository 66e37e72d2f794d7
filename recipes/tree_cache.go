package recipes

import (
	"context"
	"maps"
	"math"

	"github.com/zoobreak/zoobreak/client"
)

// TreeCache shows a node and all below it without asking the service. It makes no nodes.
//
// Guarantee: that of NodeCache, for each node by itself. A child may be shown for a moment whose
// parent is not there any more.
//
// Errors are those of ChildrenCache. With each new connection the whole tree is read again, one
// node after the other: that is what it costs to miss nothing.
type TreeCache struct{ *mirror }

// OpenTreeCache returns the cache when it shows the whole tree.
func OpenTreeCache(ctx context.Context, c client.Client, root client.Path) (*TreeCache, error) {
	m, err := openMirror(ctx, c, root, math.MaxInt)
	if err != nil {
		return nil, err
	}
	return &TreeCache{m}, nil
}

// Node returns a node of the tree, and whether there is one.
func (t *TreeCache) Node(path client.Path) (Node, bool) {
	n, there := t.nodes[path]
	return n, there
}

// Nodes returns all of the tree.
func (t *TreeCache) Nodes() map[client.Path]Node { return maps.Clone(t.nodes) }
