package witness

import (
	"slices"
	"sort"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// change is what a write did to a node, for those who watch.
type change struct {
	by    *step
	path  wire.Path
	typ   wire.EventType
	maybe bool // or to one whose name has a number behind that, or none at all
}

func (w *replay) note(s *step, n *node, typ wire.EventType, maybe bool) {
	if w.watched {
		w.changes = append(w.changes, change{s, n.path, typ, maybe})
	}
}

// told are the events of nodes, by the names that records have for them.
var told = map[string]wire.EventType{
	"watch created": wire.NodeCreated, "watch deleted": wire.NodeDeleted,
	"watch data changed": wire.NodeDataChanged, "watch children changed": wire.NodeChildrenChanged,
}

// watchers judges who watches what. Evidence without details does not say which watch has told an event: then
// nothing is judged of any.
type watchers struct {
	replay *replay
	byPath map[wire.Path][]int32 // changes
	names  map[wire.Path][]int32 // changes of the names below a path
	muted  *muted
}

// judgeWatches judges each watch by itself: what it has told, and what it had to.
func (w *replay) judgeWatches() {
	if !w.watched || w.lost {
		return
	}
	v := &watchers{w, map[wire.Path][]int32{}, map[wire.Path][]int32{}, mutedIn(w.evidence.Log)}
	for i, c := range w.changes {
		v.byPath[c.path] = append(v.byPath[c.path], int32(i))
		if c.typ != wire.NodeDataChanged {
			parent := w.at(c.path).parent.path
			v.names[parent] = append(v.names[parent], int32(i))
		}
	}
	answers := w.bySession()
	for _, r := range v.registrations() {
		v.judgeTold(r)
		v.judgeAway(r)
		if w.unsure || w.unseen || v.muted.has(r) {
			continue // it is not known what had to be told
		}
		v.judgeDue(r, answers[r.left.session])
		if r.stays() && w.allTold() { // clients alone do not know what goes with a session
			v.judgeSequence(r)
		}
	}
}

// covers reports whether a watch on all below a path tells of another.
func covers(watch, path wire.Path) bool {
	return watch == path || watch == "/" || strings.HasPrefix(string(path), string(watch)+"/")
}

// caused reports whether there is a change that the event tells of, behind a zxid, that had been
// asked for by then. A client that comes back is told by what is there now: of a node that was
// made anew, that it has changed, or its children have.
func (v *watchers) caused(e *history.Op, typ wire.EventType, after wire.Zxid) bool {
	behind := func(at []int32, fits func(wire.EventType) bool) bool {
		first := sort.Search(len(at), func(i int) bool { return v.replay.changes[at[i]].by.zxid > after })
		return slices.ContainsFunc(at[first:], func(i int32) bool { return fits(v.replay.changes[i].typ) && v.replay.changes[i].by.asked() < e.Call })
	}
	if typ == wire.NodeChildrenChanged && behind(v.names[e.Path], func(wire.EventType) bool { return true }) {
		return true
	}
	return behind(v.byPath[e.Path], func(was wire.EventType) bool {
		return was == typ || was == wire.NodeCreated && (typ == wire.NodeDataChanged || typ == wire.NodeChildrenChanged)
	})
}

// excused reports whether the path may have changed without anybody's knowledge: by a write of unknown
// outcome, under a name with an unknown number, or with a session of whose end no server tells.
func (v *watchers) excused(path wire.Path, typ wire.EventType) bool {
	n := v.replay.at(path)
	if n.murky || n.exempt && typ == wire.NodeDataChanged || v.replay.txns == nil && (typ == wire.NodeDeleted || typ == wire.NodeChildrenChanged) || v.replay.unseen {
		return true
	}
	_, isNumbered := numberOf(n.name())
	return isNumbered && n.parent.murky
}
