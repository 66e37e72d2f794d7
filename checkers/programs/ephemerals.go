package programs

import (
	"math"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// ephemeral is a node that a session or a lease owns, from its creation to its deletion.
type ephemeral struct {
	path    wire.Path
	session wire.SessionID
	client  int
	// opened is the position at which its session began, or created if that is not known. It identifies the owner's incarnation.
	opened uint64
	// born and ended order it among the other nodes, as the service does.
	born, ended int64
	// created and deleted are the positions by which these had happened. Deleted is checkers.Endless if it still exists.
	created, deleted uint64
	removal          removal
	// endRevision is that of its deletion, if the service numbers its states and has reported it. Otherwise it is 0.
	endRevision int64
	deletedBy   int // the client, if a service of guests has reported it
}

// removal is why an ephemeral node was deleted.
type removal uint8

const (
	unexplained removal = iota // it exists, or the service did not report the cause
	byRequest
	withSession // its session or lease ended
	withData    // the ensemble came back empty, or from an older backup
)

func (n *ephemeral) exists() bool   { return n.deleted == checkers.Endless }
func (n *ephemeral) dir() wire.Path { return n.path.Parent() }

// ephemerals returns all of them, oldest first: those of ZooKeeper's servers, or those that a service of guests has reported.
func (x *run) ephemerals() (all []*ephemeral) {
	if !x.hasSessions() {
		return x.reportedEphemerals()
	}
	opened := map[wire.SessionID]uint64{}
	for i := len(x.Ops) - 1; i >= 0; i-- {
		if op := &x.Ops[i]; isHandshake(op) && op.Status == history.OK {
			opened[op.Session] = op.Call
		}
	}
	nodes, lost := x.zooKeeperEphemerals()
	for _, e := range nodes {
		n := &ephemeral{path: wire.Path(e.Path), session: e.Session, opened: opened[e.Session], born: int64(e.Zxid), ended: int64(e.Ended), created: e.Created, deleted: e.Deleted}
		n.client, _ = x.Owner(e.Session)
		switch {
		case n.exists():
		case slices.Contains(lost, e):
			n.removal = withData
		case e.Leftover:
			n.removal = withSession
		default:
			n.removal = byRequest
		}
		all = append(all, n)
	}
	return all
}

// hasSessions reports whether the service is ZooKeeper, whose traffic is in the history.
func (x *run) hasSessions() bool { return x.zooKeeper }

func (x *run) reportedEphemerals() (all []*ephemeral) {
	existing := map[wire.Path]*ephemeral{}
	for i := range x.Facts {
		f := &x.Facts[i]
		if f.Kind != history.NodeChanged || f.Server != 0 || f.Guest == nil || f.Path == "/" {
			continue
		}
		if n := existing[f.Path]; n != nil && (f.Guest.Missing || f.Session != n.session) {
			n.ended, n.deleted, n.removal = int64(f.Seq), f.Seq, removalOf(f)
			if f.Service != nil {
				n.endRevision, n.deletedBy = f.Service.Revision, f.Service.By
			}
			delete(existing, f.Path)
		}
		if !f.Guest.Missing && f.Session != 0 && existing[f.Path] == nil {
			n := &ephemeral{path: f.Path, session: f.Session, client: f.Client, opened: f.Seq, born: int64(f.Seq), ended: math.MaxInt64, created: f.Seq, deleted: checkers.Endless}
			existing[f.Path], all = n, append(all, n)
		}
	}
	return all
}

func removalOf(f *history.Fact) removal {
	switch {
	case !f.Guest.Missing:
		return byRequest
	case f.Service == nil:
		return unexplained
	case f.Service.Kind == history.LeaseExpired || f.Service.Kind == history.LeaseRevoked:
		return withSession
	}
	return byRequest
}

// timeOf returns the instant of the fact at a position, or of the last one before it.
func (x *run) timeOf(position uint64) clock.Instant {
	i := sort.Search(len(x.Facts), func(i int) bool { return x.Facts[i].Seq > position })
	return x.Facts[max(i-1, 0)].At
}
