package recipes

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// ChildrenCache shows the children of a node, with their data, without asking the service. It makes no nodes.
//
// Guarantee: that of NodeCache, for each child by itself. Two children may be of two moments;
// what must be of one is in one node, or a Config.
//
// The parent need not be there yet, and may go and come again. Errors are those of NodeCache. A
// child that the caller may not read is not shown.
type ChildrenCache struct{ *mirror }

// OpenChildrenCache returns the cache when it shows all children.
func OpenChildrenCache(ctx context.Context, c client.Client, parent client.Path) (*ChildrenCache, error) {
	m, err := openMirror(ctx, c, parent, 1)
	if err != nil {
		return nil, err
	}
	return &ChildrenCache{m}, nil
}

// Children returns the children by their names.
func (x *ChildrenCache) Children() map[string]Node {
	all := map[string]Node{}
	for path, node := range x.nodes { //tidy:order-free it fills another map
		if path != x.root {
			all[path.Base()] = node
		}
	}
	return all
}
