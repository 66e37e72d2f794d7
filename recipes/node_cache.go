package recipes

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// NodeCache shows one node without asking the service. It makes no nodes.
//
// Guarantee: what it shows was there at some moment, each later than the one before; and some
// time after the last change, and with a connection, it is what is there.
//
// Changes may be missed, also that a node was deleted and made again: then At is greater. Who
// decides by what is shown writes with a version, or a Check: it may be old.
//
// Errors: connection losses it survives; Current says whether it is cut off. If its client ends
// with the session, open a new one with a new client.
type NodeCache struct{ *mirror }

// OpenNodeCache returns the cache when it shows the node.
func OpenNodeCache(ctx context.Context, c client.Client, path client.Path) (*NodeCache, error) {
	m, err := openMirror(ctx, c, path, 0)
	if err != nil {
		return nil, err
	}
	return &NodeCache{m}, nil
}

// Node returns the node, and whether there is one.
func (n *NodeCache) Node() (Node, bool) {
	x, there := n.nodes[n.root]
	return x, there
}
