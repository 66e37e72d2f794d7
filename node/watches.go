package node

import (
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/watch"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// fireWatches notifies the watchers of what the last applied transaction changed. From 3.8.4 and 3.9.2 on,
// a client that may not read a node gets no event for it (ZOOKEEPER-4799), but its watch is used up.
func (n *Node) fireWatches(changes []tree.Change) {
	if n.readOnly.open() {
		return // who reads here has been shown what comes only now
	}
	for _, c := range changes {
		for _, ev := range n.watches.Fire(c) {
			cl := n.client(Conn(ev.Watcher))
			// The event names the path: that a node exists is what READ on it hides (Z62).
			everybody := n.cfg.Bugs.Has(bugs.EventsForEverybody) || behaviors.Of(n.cfg.Version).EventsIgnoreACL
			if cl != nil && (everybody || n.policy.Allowed(ev.ACL, wire.PermRead, cl.who)) {
				n.tellClient(cl, wire.Notification{Zxid: n.cfg.Version.EventZxid(n.tree.Last()), Type: ev.Type, Path: ev.Path})
			}
		}
	}
}

// tellFailed is a bug: those who watch are told what a multi was to change that has failed.
func (n *Node) tellFailed(req *wire.Request, txn *tree.Txn) {
	for i := range txn.Ops {
		if txn.Ops[i].Op == wire.OpError && req.Ops[i].Type == wire.OpSetData {
			open := wire.WorldACL(wire.PermAll)
			n.fireWatches([]tree.Change{{Type: wire.NodeDataChanged, Path: req.Ops[i].Path, ACL: open, ParentACL: open}})
		}
	}
}

// setWatches re-arms the watches of a client that was elsewhere. What changed since it
// last heard is told now instead (A11, A28.30). An exists-watch cannot see a node that came and
// went meanwhile: the protocol's documented hole. Persistent watches miss what they missed.
//
// A list that is null is refused, behind those before it: ZooKeeper goes through them one
// after the other, and no further.
func (x *reading) setWatches(req *wire.Request) {
	for _, l := range x.rearming(req) {
		if l.paths == nil {
			x.reply.Err = wire.MarshallingError
			return
		}
		for _, p := range l.paths {
			l.rearm(wire.Path(p))
		}
	}
}

// relist is the paths of one kind of watch, and what is done for each.
type relist struct {
	paths []string
	rearm func(wire.Path)
}

func (x *reading) rearming(req *wire.Request) []relist {
	n, watcher, since := x.server, uint64(x.client.conn), req.RelativeZxid
	lists := []relist{
		{req.DataWatches, func(p wire.Path) {
			x.rearm(p, func(s wire.Stat) bool { return s.Mzxid > since }, wire.NodeDataChanged, n.watches.Data)
		}},
		{req.ExistWatches, x.rearmExists},
		{req.ChildWatches, func(p wire.Path) {
			x.rearm(p, func(s wire.Stat) bool { return x.childrenSince(s, since) }, wire.NodeChildrenChanged, n.watches.Child)
		}},
	}
	if req.Op == wire.OpSetWatches2 {
		lists = append(lists,
			relist{req.PersistentWatches, func(p wire.Path) { n.watches.Add(p, watcher, watch.Persistent) }},
			relist{req.RecursiveWatches, func(p wire.Path) { n.watches.Add(p, watcher, watch.Recursive) }})
	}
	return lists
}

func (x *reading) rearmExists(p wire.Path) {
	if node := x.tree.Node(p); node != nil {
		x.catchUp(p, node, wire.NodeCreated)
	} else {
		x.server.watches.Data(p, uint64(x.client.conn))
	}
}

// catchUp reports a change that a client has missed. The watch is used up, also if the client gets no event.
func (x *reading) catchUp(p wire.Path, node *tree.Node, event wire.EventType) {
	if behaviors.Of(x.server.cfg.Version).CatchUpNeedsRead && !x.server.policy.Allowed(x.tree.ACL(node), wire.PermRead, x.who) {
		return
	}
	x.server.tellClient(x.client, wire.Notification{Zxid: -1, Type: event, Path: p})
}

func (x *reading) childrenSince(s wire.Stat, since wire.Zxid) bool {
	if x.server.cfg.Bugs.Has(bugs.ChildWatchByData) {
		return s.Mzxid > since // Z60: children change pzxid alone
	}
	return s.Pzxid > since
}

func (x *reading) rearm(p wire.Path, changed func(wire.Stat) bool, event wire.EventType, register func(wire.Path, uint64)) {
	n, c, node := x.server, x.client, x.tree.Node(p)
	switch {
	case x.server.cfg.Bugs.Has(bugs.RearmsBlindly):
		register(p, uint64(c.conn))
	case node == nil:
		n.tellClient(c, wire.Notification{Zxid: -1, Type: wire.NodeDeleted, Path: p})
	case changed(node.Stat()):
		x.catchUp(p, node, event)
	default:
		register(p, uint64(c.conn))
	}
}

func (x *reading) addWatch(req *wire.Request) {
	switch req.Mode {
	case wire.AddPersistent:
		x.server.watches.Add(req.Path, x.watcher(), watch.Persistent)
	case wire.AddPersistentRecursive:
		x.server.watches.Add(req.Path, x.watcher(), watch.Recursive)
	default:
		x.reply.Err = wire.MarshallingError
	}
}

// lookUpWatches says whether there is a watch of the type, and removes it if asked to.
func (x *reading) lookUpWatches(req *wire.Request) {
	switch {
	case !x.server.cfg.Version.KnowsWatcherType(req.WatcherType):
		x.reply.Err = wire.MarshallingError
	case !x.server.watches.Watches(req.Path, x.watcher(), req.WatcherType):
		x.reply.Err = wire.NoWatcher
	case req.Op == wire.OpRemoveWatches:
		x.server.watches.Remove(req.Path, x.watcher(), req.WatcherType)
	}
}
