package held

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// LostNode reports whether the node of a hold went with its session or lease before the hold ended.
func (h *Hold) LostNode() bool {
	n := h.Node()
	return n != nil && n.Removal == WithSession && n.Deleted < h.Until
}

// Replacement returns the first hold that shows a holder to be deposed, or nil. A later declaration alone does not: it may be
// that of the former holder, which was paused.
func (x *Index) Replacement(h *Hold) *Hold {
	n := x.Basis(h)
	return First(x.Holds(), func(o *Hold) bool {
		switch {
		case o.From < h.From || o.From > h.Until || !h.Rivals(o):
			return false
		case n != nil:
			return n.Deleted < o.From
		}
		return h.Permits() == 1 && (o.Start > h.From || o.EndAt >= min(h.EndAt, x.StoppedAt()))
	})
}

// Successor returns the first node of another process that has had the place of a lost one during a hold, or nil.
func (x *Index) Successor(h *Hold, lost *Node) *Node {
	return First(x.Nodes(), func(o *Node) bool {
		return o.Client != h.Client && o.Deleted > lost.Deleted && o.Created < h.Until && hasPlaceOf(o, lost)
	})
}

// hasPlaceOf reports whether a node has the path of another, or stands in the same line.
func hasPlaceOf(n, other *Node) bool {
	return n.Path == other.Path || IsSequential(n.Path) && IsSequential(other.Path) && n.Dir() == other.Dir()
}

// Renewed returns the node on which a hold rests in the end. A holder that loses its node with its session may make it again
// in a new one. That counts unless another process has had its place in between, or declares the hold while the new node exists.
func (x *Index) Renewed(h *Hold, n *Node) *Node {
	for n != nil && n.Removal == WithSession {
		next := First(x.Nodes(), func(o *Node) bool {
			return o.Client == h.Client && o.Session != n.Session && o.Born > n.Born && h.From < o.Created && o.Created < h.Until && hasPlaceOf(o, n)
		})
		successor, rival := x.Successor(h, n), x.Replacement(h)
		if next == nil || successor != nil && successor.Born < next.Born || rival != nil && rival.From < next.Deleted {
			break
		}
		n = next
	}
	return n
}

// Gap is a part of a term in which the leader has lost a node of its election, and owns no other.
type Gap struct {
	Lost     *Node
	From, To clock.Instant
}

// WithoutNode returns the gaps of a term.
func (x *Index) WithoutNode(h *Hold) (all []Gap) {
	var lasting *Node // of those so far, the one that was deleted last
	add := func(to clock.Instant) {
		if gap := (Gap{lasting, max(h.At, x.TimeOf(lasting.Deleted)), min(h.EndAt, to)}); gap.From < gap.To {
			all = append(all, gap)
		}
	}
	for _, n := range x.Nodes() {
		if n.Client != h.Client || !Within(n.Path, wire.Path(h.Name)) {
			continue
		}
		if lasting != nil && lasting.Deleted < n.Created {
			add(x.TimeOf(n.Created))
		}
		if lasting == nil || lasting.Deleted < n.Deleted {
			lasting = n
		}
	}
	if lasting != nil && !lasting.Exists() {
		add(clock.Never)
	}
	return all
}

// Refusal returns a client's last handshake between two positions that a server refused because a session had expired, or nil.
func (x *Index) Refusal(client int, id wire.SessionID, from, to uint64) *history.Op {
	return Last(x.Requests(client, from, to), func(op *history.Op) bool {
		return IsHandshake(op) && op.Status == history.Fail && op.Session == id
	})
}

// ExpiredByForce reports whether the fault expire hit the client of a session between its opening and an instant.
func (x *Index) ExpiredByForce(id wire.SessionID, by clock.Instant) bool {
	s := x.Session(id)
	return len(s.Handshakes) > 0 && slices.ContainsFunc(x.Faults(), func(f Fault) bool {
		return f.Is("expire") && f.Hits(s.Client) && s.Opened() < f.On.Seq && f.On.At <= by
	})
}
