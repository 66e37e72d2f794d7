package checkers

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Unended is the zxid of a change that did not happen within the log.
const Unended wire.Zxid = math.MaxInt64

// Ephemeral is one ephemeral node.
type Ephemeral struct {
	Path    string
	Session wire.SessionID
	// Zxid is the change that made it, and Ended the one that took it away. What else was there
	// with it, these tell: two changes can have one position.
	Zxid, Ended wire.Zxid
	// Created and Deleted are the positions by which these had happened: what clients were told,
	// and when, is compared with them.
	Created, Deleted uint64
	// Leftover: it lasted until its session ended, or is there at the end. A node that a
	// late request deleted was only slow to go.
	Leftover bool
}

// ThereAt reports whether the node is part of the state behind a change.
func (n *Ephemeral) ThereAt(z wire.Zxid) bool { return n.Zxid <= z && z < n.Ended }

func (n *Ephemeral) end(c *change, withSession bool) {
	n.Ended, n.Deleted, n.Leftover = c.Zxid, c.by, withSession
}

// Ephemerals returns all ephemeral nodes, in the order in which the service made them. A deletion
// ends the node that its path had then. So does the next creation, if no server has applied the
// deletion itself; why that node went, nobody knows.
func (e *Evidence) Ephemerals() []*Ephemeral {
	var all []*Ephemeral
	there := map[wire.Path]*Ephemeral{}
	closing := closings(e.Facts)
	for _, c := range changes(e.Facts) {
		made := c.Kind == history.NodeCreated
		if n := there[c.Path]; n != nil {
			n.end(&c, !made && closing[c.Zxid])
			delete(there, c.Path)
		}
		if made {
			n := &Ephemeral{Path: string(c.Path), Session: c.Session, Zxid: c.Zxid, Ended: Unended, Created: c.by, Deleted: Endless, Leftover: true}
			there[c.Path], all = n, append(all, n)
		}
	}
	return all
}

// change is what a transaction did to an ephemeral node, and the position by which it had.
type change struct {
	*history.Fact
	by uint64
}

// changes returns each change once, in the order of the service. That of the reports is another one,
// and the first report of a change can be much later than its effect: (1) the commit stages of
// servers 1 and 3 stand still; (2) server 2 takes over a state in which a node is gone, and reports
// no single change of it; (3) a client of server 2 is told that it is next; (4) servers 1 and 3 go
// on, and report that the node was deleted. So a change has happened where any server is beyond it.
func changes(facts []history.Fact) []change {
	type id struct {
		kind history.FactKind
		path wire.Path
		zxid wire.Zxid
	}
	var all []change
	var shown frontier
	seen := map[id]bool{}
	add := func(f *history.Fact) {
		if this := (id{f.Kind, f.Path, f.Zxid}); !seen[this] {
			seen[this] = true
			all = append(all, change{f, min(f.Seq, shown.by(f.Zxid))})
		}
	}
	for i := range facts {
		switch f := &facts[i]; f.Kind {
		case history.Applied: // what it did itself is in the facts that follow
			shown.reach(f.Zxid-1, f.Seq)
		case history.Restored:
			shown.reach(f.Zxid, f.Seq)
		case history.NodeCreated, history.NodeDeleted:
			add(f)
		case history.MergedCreated, history.MergedDeleted: // it may be that nobody applies it: see court.addMerged
			if takenOver(facts, f.Zxid) {
				add(asApplied(*f))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.Zxid, b.Zxid) })
	return all
}

// asApplied is what a server would have said that had applied a merged change.
func asApplied(f history.Fact) *history.Fact {
	if f.Kind == history.MergedCreated {
		f.Kind = history.NodeCreated
	} else {
		f.Kind = history.NodeDeleted
	}
	return &f
}

// frontier is how far any server was: an entry for each time that one went beyond all others.
type frontier []reached

type reached struct {
	zxid wire.Zxid
	seq  uint64
}

func (f *frontier) reach(z wire.Zxid, seq uint64) {
	if n := len(*f); n == 0 || (*f)[n-1].zxid < z {
		*f = append(*f, reached{z, seq})
	}
}

// by returns the position where a server was at a change, or beyond it.
func (f frontier) by(z wire.Zxid) uint64 {
	if i := sort.Search(len(f), func(i int) bool { return f[i].zxid >= z }); i < len(f) {
		return f[i].seq
	}
	return Endless
}

// closings returns the zxids that ended sessions.
func closings(facts []history.Fact) map[wire.Zxid]bool {
	all := map[wire.Zxid]bool{}
	for _, f := range facts {
		if f.Kind == history.SessionClosed || f.Kind == history.Merged && f.Op == wire.OpCloseSession {
			all[f.Zxid] = true
		}
	}
	return all
}
