package held

import (
	"cmp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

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
		case history.MergedCreated, history.MergedDeleted: // it may be that nobody applies it
			if TakenOver(facts, f.Zxid) {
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
