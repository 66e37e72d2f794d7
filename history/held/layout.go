package held

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// layout is where the locks and elections of a run have their nodes. A declaration need not say that, so it is inferred from
// the nodes that each holder created.
type layout struct {
	// lockDirs are the parents of the nodes of locks. A lock's node is the last one that its holder creates while it
	// acquires, and it is deleted before its session ends.
	lockDirs []wire.Path
	several  []*Resource
}

func (x *Index) inferLayout() *layout {
	l := &layout{several: x.resources()}
	for _, h := range x.Locks() {
		n := x.lastOwned(h)
		released := n != nil && !n.Exists() && n.Removal != WithSession
		if released && n.Created > h.Start && !slices.Contains(l.lockDirs, n.Dir()) {
			l.lockDirs = append(l.lockDirs, n.Dir())
		}
	}
	return l
}

// Several returns the locks and elections that were ever granted, or none if there is only one.
func (x *Index) Several() []*Resource { return lazily(&x.layout, x.inferLayout).several }

func (x *Index) lastOwned(h *Hold) *Node {
	return Last(x.nodesUpTo(h.From), func(n *Node) bool { return x.ownedAt(h, n) })
}

// Node returns the last ephemeral node that the program created for this lock or election before its declaration, or nil.
func (h *Hold) Node() *Node { return lazily(&h.node, func() *Node { return h.index.nodeOf(h) }) }

// Basis returns the node on whose session a hold rests, or nil. That of a lock which nobody has released is its holder's
// latest. There is none if the holder has a node of another session that lasts longer.
func (x *Index) Basis(h *Hold) *Node {
	n := h.Node()
	if n == nil && !h.Election {
		n = x.lastOwned(h)
	}
	outlasts := func(o *Node) bool {
		return o.Session != n.Session && o.Deleted > max(n.Deleted, h.From) && x.ownedAt(h, o)
	}
	if n == nil || slices.ContainsFunc(x.Nodes(), outlasts) {
		return nil
	}
	return n
}

// nodeOf returns Hold.Node. Among several locks, only a place or a name tells which node is whose.
func (x *Index) nodeOf(g *Hold) *Node {
	_, placed := x.placeNamed(g.Name, g.Election)
	if !g.Election && !placed && (g.IsOneOfSeveral() || x.Several() != nil && x.ZooKeeper) {
		return Last(x.nodesUpTo(g.From), func(n *Node) bool { return x.ownedAt(g, n) && n.isNamed(g.Name) })
	}
	return Last(x.nodesUpTo(g.From), func(n *Node) bool { return x.ownedAt(g, n) && x.serves(g, n) })
}

// isNamed reports whether a lock is named after the node or its parent.
func (n *Node) isNamed(lock string) bool { return isNamed(n.Path, lock) }

func isNamed(node wire.Path, lock string) bool {
	name := string(pathOf(lock))
	return strings.HasSuffix(string(node), name) || strings.HasSuffix(string(node.Parent()), name)
}

// ownedAt reports whether the incarnation that declared a grant had created a node by then.
func (x *Index) ownedAt(g *Hold, n *Node) bool {
	return n.Client == g.Client && n.Created < g.From && !x.Died.Between(g.Client, n.Opened, g.From)
}

// serves reports whether a node may belong to the lock or election of a grant.
func (x *Index) serves(g *Hold, n *Node) bool {
	if g.Election {
		return Within(n.Path, wire.Path(g.Name))
	}
	return x.OfLock(g.Name, n)
}

// OfLock reports whether a node may belong to the named lock.
func (x *Index) OfLock(name string, n *Node) bool {
	if p, known := x.placeNamed(name, false); known {
		return p.Has(n.Path)
	}
	return slices.Contains(lazily(&x.layout, x.inferLayout).lockDirs, n.Dir()) || strings.HasPrefix(name, "/") && Within(n.Path, wire.Path(name))
}

// HasOtherNode reports whether a grant may rest on another node than its own. A service of guests can report a node after
// a client has used it.
func (x *Index) HasOtherNode(g *Hold) bool {
	return slices.ContainsFunc(x.Nodes(), func(n *Node) bool {
		if n == g.Node() || n.Client != g.Client || n.Deleted < g.From || !x.serves(g, n) {
			return false
		}
		return x.ownedAt(g, n) && n.Session != g.Node().Session || g.From < n.Created && n.Created < g.Until && !x.ZooKeeper
	})
}
