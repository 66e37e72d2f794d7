package apache

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// order is the committed order of transactions.
//
// All proposals form a tree: each follows the one before it in its epoch, and the first of an epoch follows that epoch's
// base, the end of its leader's history. The committed order is the path to the latest commit of the latest established
// leader. In a correct ensemble that path only grows.
type order struct {
	txns  map[wire.Zxid]tree.Txn
	bases map[wire.Epoch]wire.Zxid
	epoch wire.Epoch // of the latest established leader
	head  wire.Zxid  // the last committed transaction
	nodes nodes      // as of head

	configs map[wire.Epoch]*quorum.Config // with which each leader began, if the members can change

	claims map[claim]wire.Zxid // the base of each leader that has sent NEWLEADER

	leader int         // of epoch
	split  bool        // an epoch has had a second one, so the order means nothing
	lost   []wire.Path // the nodes whose committed creation a new leader did not have
	moved  []request   // those that were committed as the error SessionMoved
}

type request struct {
	session wire.SessionID
	xid     int32
}

// claim is a server's attempt to lead an epoch. ZooKeeper does not sync the renaming of acceptedEpoch, so after a power loss
// a second server can try the epoch of one that had no quorum.
type claim struct {
	leader int
	epoch  wire.Epoch
}

// begins notes the history that a leader has sent before NEWLEADER, and the members in that packet. Only before the leader is established is that the base.
func (r *order) begins(leader int, e wire.Epoch, history wire.Zxid, members *quorum.Config) {
	if _, known := r.bases[e]; (!known || e > r.epoch) && history.Epoch() < e {
		r.bases[e], r.configs[e] = r.resolve(history), members
		r.claims[claim{leader, e}] = r.bases[e]
	}
}

// resolve returns the last transaction at a zxid. The first zxid of an epoch has none of its own.
func (r *order) resolve(z wire.Zxid) wire.Zxid {
	if z.Counter() == 0 {
		return r.bases[z.Epoch()]
	}
	return z
}

// path returns the transactions that lead to z, oldest first.
func (r *order) path(z wire.Zxid) (all []wire.Zxid) {
	for z = r.resolve(z); z > 0; z = r.resolve(z - 1) {
		all = append(all, z)
	}
	slices.Reverse(all)
	return all
}

// nodesAt returns the tree that the transactions up to z make.
func (r *order) nodesAt(z wire.Zxid) nodes {
	t := nodes{}
	for _, z := range r.path(z) {
		t.apply(r.txns[z])
	}
	return t
}

// proposed takes a transaction that a leader sends, for the first time or again.
func (o *Observer) proposed(leader int, x tree.Txn) {
	if _, known := o.order.txns[x.Zxid]; known {
		return
	}
	o.order.txns[x.Zxid] = x
	switch x.Op {
	case wire.OpCreateSession:
		o.report(leader, history.Fact{Kind: history.SessionOpening, Session: x.Session})
	case wire.OpCloseSession:
		if x.Xid == 0 { // no client has asked for it
			o.report(leader, history.Fact{Kind: history.SessionExpired, Session: x.Session})
		}
		o.report(leader, history.Fact{Kind: history.SessionClosing, Session: x.Session})
	}
}

// establish takes any sign that a quorum has accepted a leader, which commits its whole history.
func (o *Observer) establish(leader int, e wire.Epoch) {
	r := &o.order
	base, known := r.bases[e]
	if !known || e <= r.epoch {
		return
	}
	if own, claimed := r.claims[claim{leader, e}]; claimed {
		base, r.bases[e] = own, own
	}
	before, now, shared := r.path(r.head), r.path(base), 0
	for shared < min(len(before), len(now)) && before[shared] == now[shared] {
		shared++
	}
	if r.head = 0; shared > 0 {
		r.head = now[shared-1]
	}
	if shared < len(before) {
		had := r.nodes
		r.nodes = r.nodesAt(r.head)
		r.lost = append(r.lost, slices.DeleteFunc(had.paths(), func(p wire.Path) bool { return had[p].created <= r.head })...)
	}
	r.epoch, r.leader = e, leader
	o.report(leader, history.Fact{Kind: history.Restored, Zxid: r.head, Hash: uint64(r.head)})
	for _, z := range now[shared:] {
		o.apply(leader, z)
	}
	o.report(leader, history.Fact{Kind: history.Established, Epoch: e, Zxid: base})
	o.inherits(leader, r.configs[e])
	o.serves(o.servers[leader-1])
}

// replied takes the zxid of a server's reply to a client.
func (o *Observer) replied(server int, z wire.Zxid) {
	if z > 0 {
		o.establish(server, z.Epoch())
		o.committed(server, z)
	}
}

// committed takes any sign that a transaction is committed. What a deposed leader commits late is in the history of its
// successor, or is lost.
func (o *Observer) committed(leader int, z wire.Zxid) {
	r := &o.order
	for next := max(r.head, wire.MakeZxid(r.epoch, 0)) + 1; z.Epoch() == r.epoch && next <= z; next++ {
		o.report(leader, history.Fact{Kind: history.Committed, Zxid: next})
		o.apply(leader, next)
		o.reconfigured(leader, r.txns[next])
	}
}

// apply reports the next committed transaction as a built-in leader does. A zxid identifies a tree, so it serves as the digest.
func (o *Observer) apply(leader int, z wire.Zxid) {
	o.order.head = z
	x, found := o.find(leader, z)
	if !found {
		o.step(leader, unreadable, z, "has committed %s, which is neither in its traffic nor in its log", z)
		o.report(leader, history.Fact{Kind: history.Restored, Zxid: z, Hash: uint64(z)})
		return
	}
	f := history.Fact{Kind: history.Applied, Zxid: z, Hash: uint64(z), Session: x.Session, Xid: x.Xid, Op: x.Op, Code: x.Code, Millis: x.Millis, Note: x.Op.String()}
	if x.Op == wire.OpDeleteContainer {
		f.Path = x.Path
	}
	o.report(leader, f)
	if hasMoved := func(x tree.Txn) bool { return x.Code == wire.SessionMoved }; hasMoved(x) || slices.ContainsFunc(x.Ops, hasMoved) {
		o.order.moved = append(o.order.moved, request{x.Session, x.Xid})
	}
	switch x.Op {
	case wire.OpCreateSession:
		o.report(leader, history.Fact{Kind: history.SessionOpened, Zxid: z, Session: x.Session})
	case wire.OpCloseSession:
		o.report(leader, history.Fact{Kind: history.SessionClosed, Zxid: z, Session: x.Session})
	}
	for _, f := range o.order.nodes.factsOf(z, o.order.nodes.apply(x)) {
		o.report(leader, f)
	}
}

// find returns a transaction. One that its leader logged and never sent, and that later went out inside a snapshot, is only on disk.
func (o *Observer) find(leader int, z wire.Zxid) (tree.Txn, bool) {
	if _, known := o.order.txns[z]; !known {
		for _, x := range readDisk(o.servers[leader-1].disk).logged {
			if x.Zxid == z {
				o.proposed(leader, x)
			}
		}
	}
	x, known := o.order.txns[z]
	return x, known
}
