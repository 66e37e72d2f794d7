package programs

import (
	"cmp"
	"path"
	"slices"
	"sort"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// grant is the time in which a program believes that it holds a lock or leads an election.
type grant struct {
	client   int
	name     string // of the lock, or the path of the election
	election bool
	// start is the position at which the attempt began, from that of the declaration, and until that of the end of the
	// belief, or checkers.Endless.
	start, from, until uint64
	at                 clock.Instant // of the declaration
	evidence           uint64
	// node is the last ephemeral node that the program created for this lock or election before the declaration, or nil.
	node    *ephemeral
	acquire *history.Op // nil in an election
}

func (g *grant) isShared() bool { return g.acquire != nil && g.acquire.Text == held.Shared }

// endOf returns when a program ended a hold, or ended itself. It is clock.Never if it has done neither.
func (x *run) endOf(g *grant) clock.Instant {
	if g.until == checkers.Endless {
		if g.client > 0 && x.guest(g.client).returned != nil {
			return x.guest(g.client).returned.At
		}
		return clock.Never
	}
	i, found := sort.Find(len(x.Ops), func(i int) int { return cmp.Compare(g.until, x.Ops[i].Call) })
	if found {
		return x.Ops[i].CallAt
	}
	return x.timeOf(g.until)
}

// queues is the locks and elections of a run, with the nodes that implement them.
type queues struct {
	*run
	nodes   []*ephemeral
	grants  []*grant
	faults  []history.FaultSpan
	permits map[string]int
	several []*resource // nil unless the run has several
	// lockDirs are the parents of the nodes of locks. A declaration need not name them, so they are inferred: a lock's node is the
	// last one that its holder creates while it acquires, and it is deleted before its session ends.
	lockDirs []wire.Path
}

func newQueues(x *run) *queues {
	q := &queues{run: x, grants: slices.Concat(x.lockGrants(), x.leaderships())}
	if len(q.grants) == 0 && !slices.ContainsFunc(x.Facts, isContending) {
		return q
	}
	q.nodes, q.faults, q.permits = x.ephemerals(), x.FaultSpans(), held.PermitsOf(x.Log)
	for _, g := range q.grants {
		n := last(q.nodes, func(n *ephemeral) bool { return q.ownedAt(g, n) })
		if !g.election && n != nil && n.created > g.start && !n.exists() && n.removal != withSession && !slices.Contains(q.lockDirs, n.dir()) {
			q.lockDirs = append(q.lockDirs, n.dir())
		}
	}
	q.several = q.resources()
	for _, g := range q.grants {
		g.node = q.nodeOf(g)
	}
	return q
}

// nodeOf returns the value of grant.node. Among several locks, only a place or a name tells which node is whose.
func (q *queues) nodeOf(g *grant) *ephemeral {
	_, placed := q.placeNamed(g.name, g.election)
	if !g.election && !placed && (g.isOneOfSeveral() || q.several != nil && q.hasSessions()) {
		return last(q.nodes, func(n *ephemeral) bool { return q.ownedAt(g, n) && n.isNamed(g.name) })
	}
	return last(q.nodes, func(n *ephemeral) bool { return q.ownedAt(g, n) && q.serves(g, n) })
}

// isOneOfSeveral reports whether the holder of a lock holds others too.
func (g *grant) isOneOfSeveral() bool {
	return g.acquire != nil && g.acquire.Detail != nil && g.acquire.Detail.Requested != 0
}

// isNamed reports whether a lock is named after the node or its parent.
func (n *ephemeral) isNamed(lock string) bool {
	name := path.Clean("/" + lock)
	return strings.HasSuffix(string(n.path), name) || strings.HasSuffix(string(n.dir()), name)
}

func isContending(f history.Fact) bool {
	return f.Kind == history.AcquireBegan || f.Kind == history.DeclaredNotLeader
}

// ownedAt reports whether the incarnation that declared a grant had created a node by then.
func (q *queues) ownedAt(g *grant, n *ephemeral) bool {
	return n.client == g.client && n.created < g.from && !q.Died.Between(g.client, n.opened, g.from)
}

// serves reports whether a node may belong to the lock or election of a grant.
func (q *queues) serves(g *grant, n *ephemeral) bool {
	if g.election {
		return within(n.path, wire.Path(g.name))
	}
	return q.ofLock(g.name, n)
}

func (q *queues) ofLock(name string, n *ephemeral) bool {
	if p, known := q.placeNamed(name, false); known {
		return p.has(n.path)
	}
	return slices.Contains(q.lockDirs, n.dir()) || strings.HasPrefix(name, "/") && within(n.path, wire.Path(name))
}

func (x *run) lockGrants() (all []*grant) {
	for _, h := range x.Holds() {
		a := h.Acquire
		all = append(all, &grant{client: a.Client, name: a.Name, start: held.Requested(a), from: a.Return, until: h.Until, at: a.ReturnAt, evidence: a.Call, acquire: a})
	}
	return all
}

func (x *run) leaderships() (all []*grant) {
	type candidacy struct {
		client int
		path   wire.Path
	}
	var open []*grant
	since := map[candidacy]uint64{}
	for i := range x.Facts {
		f := &x.Facts[i]
		gone := f.Kind == history.Returned || f.Kind == history.ClientStopped
		concerned := func(g *grant) bool { return g.client == f.Client && (gone || g.name == string(f.Path)) }
		switch {
		case f.Kind == history.DeclaredLeader && !slices.ContainsFunc(open, concerned):
			g := &grant{client: f.Client, name: string(f.Path), election: true, start: since[candidacy{f.Client, f.Path}], from: f.Seq, until: checkers.Endless, at: f.At, evidence: f.Seq}
			open, all = append(open, g), append(all, g)
		case gone, f.Kind == history.DeclaredNotLeader, f.Kind == history.Retracted:
			since[candidacy{f.Client, f.Path}] = f.Seq
			for _, g := range open {
				if concerned(g) {
					g.until = f.Seq
				}
			}
			open = slices.DeleteFunc(open, concerned)
		}
	}
	return all
}
