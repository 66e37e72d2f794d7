package held

import (
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Node is an ephemeral node, which a session or a lease owns, from its creation to its deletion.
type Node struct {
	Path    wire.Path
	Session wire.SessionID
	Client  int
	// Opened is the position at which its session began, or Created if that is not known. It identifies the owner's incarnation.
	Opened uint64
	// Born and Ended order it among the other nodes, as the service does. On ZooKeeper they are zxids.
	Born, Ended int64
	// Created and Deleted are the positions by which these had happened. Deleted is Endless if it still exists.
	Created, Deleted uint64
	Removal          Removal
	// EndRevision is that of its deletion, if the service numbers its states and has reported it. Otherwise it is 0.
	EndRevision int64
	deletedBy   int // the client, if a service of guests has reported it
}

// Removal is why an ephemeral node was deleted.
type Removal uint8

// The removals.
const (
	Unexplained Removal = iota // it exists, or the service did not report the cause
	ByRequest
	WithSession // its session or lease ended
	WithData    // the ensemble came back empty, or from an older backup
)

// Exists reports whether the node is there at the end of the history.
func (n *Node) Exists() bool { return n.Deleted == Endless }

// Dir returns its parent.
func (n *Node) Dir() wire.Path { return n.Path.Parent() }

// Nodes returns all of them, oldest first: those of ZooKeeper's servers, or those that a service of guests has reported.
func (x *Index) Nodes() []*Node {
	return lazily(&x.nodes, func() []*Node {
		if x.ZooKeeper && !(x.GuestServers && x.reportsOwnNodes()) {
			return x.zooKeeperNodes()
		}
		return x.reportedNodes()
	})
}

// nodesUpTo cuts Nodes after the last one that was created before a position. Searching all of them for each hold of a busy
// lock would take quadratic time.
func (x *Index) nodesUpTo(position uint64) []*Node {
	nodes := x.Nodes()
	earliest := lazily(&x.earliest, func() []uint64 {
		all, least := make([]uint64, len(nodes)), uint64(Endless)
		for i, n := range slices.Backward(nodes) {
			least = min(least, n.Created)
			all[i] = least
		}
		return all
	})
	end, _ := slices.BinarySearch(earliest, position)
	return nodes[:end]
}

func (x *Index) zooKeeperNodes() (all []*Node) {
	var last []*Node // of the previous era
	for _, facts := range x.eras() {
		var kept []*Node
		for _, n := range last {
			switch {
			case !n.Exists():
				all = append(all, n)
			case wire.Zxid(n.Born) <= restoredZxid(facts):
				kept = append(kept, n)
			default:
				n.Deleted, n.Removal, all = facts[0].Seq, WithData, append(all, n)
			}
		}
		last = ReplayNodes(kept, facts)
	}
	all = append(all, last...)
	for _, n := range all {
		n.Client, n.Opened = x.Session(n.Session).Client, x.Session(n.Session).Opened()
	}
	return all
}

// ReplayNodes adds to some existing nodes those that ZooKeeper's servers report, without their owners. A deletion ends the
// node that its path had then. So does the next creation, if no server has reported the deletion.
func ReplayNodes(all []*Node, facts []history.Fact) []*Node {
	existing, closing := map[wire.Path]*Node{}, closings(facts)
	for _, n := range all {
		existing[n.Path] = n
	}
	for _, c := range changes(facts) {
		created := c.Kind == history.NodeCreated
		if n := existing[c.Path]; n != nil {
			n.Ended, n.Deleted, n.Removal = int64(c.Zxid), c.by, ByRequest
			if !created && closing[c.Zxid] {
				n.Removal = WithSession
			}
			delete(existing, c.Path)
		}
		if created {
			n := &Node{Path: c.Path, Session: c.Session, Born: int64(c.Zxid), Ended: math.MaxInt64, Created: c.by, Deleted: Endless}
			existing[c.Path], all = n, append(all, n)
		}
	}
	return all
}

// IsCurrent reports whether the last incarnation of its owner created a node.
func (x *Index) IsCurrent(n *Node) bool {
	return (n.Client > 0 || x.IsServerWithSession(n.Client)) && n.Opened > x.Process(n.Client).Born
}

// RecreatedBefore reports whether a later node had taken the path of a node before a position.
func (x *Index) RecreatedBefore(n *Node, position uint64) bool {
	return slices.ContainsFunc(x.Nodes(), func(o *Node) bool { return o.Path == n.Path && n.Created < o.Created && o.Created < position })
}

// restoredZxid returns the end of the first leader's history.
func restoredZxid(facts []history.Fact) wire.Zxid {
	if i := slices.IndexFunc(facts, func(f history.Fact) bool { return EstablishesLeader(&f) }); i >= 0 {
		return facts[i].Zxid
	}
	return 0
}

func (x *Index) reportedNodes() (all []*Node) {
	existing := map[wire.Path]*Node{}
	for i := range x.Facts {
		f := &x.Facts[i]
		if f.Kind != history.NodeChanged || f.Server != 0 || f.Guest == nil || f.Path == "/" {
			continue
		}
		if n := existing[f.Path]; n != nil && (f.Guest.Missing || f.Session != n.Session) {
			n.Ended, n.Deleted, n.Removal = int64(f.Seq), f.Seq, removalOf(f)
			if f.Service != nil {
				n.EndRevision, n.deletedBy = f.Service.Revision, f.Service.By
			}
			delete(existing, f.Path)
		}
		if !f.Guest.Missing && f.Session != 0 && existing[f.Path] == nil {
			n := &Node{Path: f.Path, Session: f.Session, Client: f.Client, Opened: f.Seq, Born: int64(f.Seq), Ended: math.MaxInt64, Created: f.Seq, Deleted: Endless}
			existing[f.Path], all = n, append(all, n)
		}
	}
	return all
}

func removalOf(f *history.Fact) Removal {
	switch {
	case !f.Guest.Missing:
		return ByRequest
	case f.Service == nil:
		return Unexplained
	case f.Service.Kind == history.LeaseExpired || f.Service.Kind == history.LeaseRevoked:
		return WithSession
	}
	return ByRequest
}

// Deleters returns the clients whose requests may have deleted a node.
func (x *Index) Deleters(n *Node) (clients []int) {
	if n.Removal != ByRequest {
		return nil
	}
	if !x.ZooKeeper {
		return []int{n.deletedBy}
	}
	deletion := Last(x.Transactions(), func(t *Transaction) bool {
		return t.Zxid == wire.Zxid(n.Ended) && slices.ContainsFunc(t.Changes, func(c *history.Fact) bool { return c.Path == n.Path && c.Guest.Missing })
	})
	if deletion != nil && deletion.Author != 0 {
		return []int{deletion.Author}
	}
	for i := range x.Ops {
		op := &x.Ops[i]
		deletes := IsDelete(op) && op.Path == n.Path || IsMulti(op)
		if op.Kind == history.Wire && deletes && op.Status != history.Fail && op.Call < n.Deleted && End(op) > n.Created {
			clients = append(clients, op.Client)
		}
	}
	return clients
}

// EndedUnasked reports whether a ZooKeeper node went with an expiry or a data loss, and its owner had not tried to give it up.
func (x *Index) EndedUnasked(n *Node) bool {
	lost := n.Removal == WithData || n.Removal == WithSession && x.Session(n.Session).Expired != nil
	return lost && !slices.ContainsFunc(x.Requests(n.Client, 0, Endless), func(op *history.Op) bool {
		resigns := IsClose(op) || IsDelete(op) && op.Path == n.Path
		return resigns && op.Session == n.Session && (op.Call < n.Deleted || !x.HoldRules)
	})
}
