package witness

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// registration is a watch, with when its program has waited for it and what it was told.
type registration struct {
	left   *step
	waits  []*history.Op
	events []*history.Op // of nodes
}

// stays reports whether the watch is not over with its first event.
func (r *registration) stays() bool { return r.left.op.Name == "addwatch" }

func (r *registration) recursive() bool { return r.stays() && r.left.op.Detail.Mode.Recursive() }

// tells returns the event by which the watch tells of a change; 0: it does not.
func (r *registration) tells(c *change, parent wire.Path) wire.EventType {
	names := r.left.op.Name == "childrenw"
	switch {
	case r.recursive() && covers(r.left.path, c.path):
		return c.typ
	case r.recursive():
		return 0
	case c.path == "/" && c.typ == wire.NodeCreated: // a child whose name is only a number
		return pick(r.left.path == "/" && (names || r.stays()), wire.NodeChildrenChanged, 0)
	case c.path == r.left.path && (c.typ == wire.NodeDeleted || !names):
		return c.typ
	case parent == r.left.path && c.path != parent && c.typ != wire.NodeDataChanged && (names || r.stays()):
		return wire.NodeChildrenChanged
	}
	return 0
}

// leaves are the calls that leave a watch.
var leaves = map[string]bool{"getw": true, "existsw": true, "childrenw": true, "addwatch": true}

// registrations returns all watches, in the order in which they were left.
func (v *watchers) registrations() []*registration {
	by, all := map[uint64]*registration{}, []*registration(nil)
	for i := range v.replay.steps {
		if s := &v.replay.steps[i]; s.told && s.code == wire.OK && leaves[s.op.Name] && s.op.Detail != nil {
			r := &registration{left: s}
			by[s.op.Call], all = r, append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b *registration) int { return cmp.Compare(a.left.op.Call, b.left.op.Call) })
	for i := range v.replay.evidence.Ops {
		op := &v.replay.evidence.Ops[i]
		if op.Kind != history.Event || op.Detail == nil || by[op.Detail.Watch] == nil {
			continue
		}
		if r := by[op.Detail.Watch]; op.Name == history.Waiting {
			r.waits = append(r.waits, op)
		} else if told[op.Name] != 0 {
			r.events = append(r.events, op)
		}
	}
	return all
}

// judgeTold judges each event by its watch, and by the changes.
func (v *watchers) judgeTold(r *registration) {
	for i, e := range r.events {
		typ := told[e.Name]
		v.replay.Examined(1)
		v.replay.Threat(eventTold, 1)
		switch {
		case i > 0 && !r.stays():
			v.replay.Find(WatchOnce, "told again", outcome.Bug, []uint64{r.left.seq(), r.events[0].Call, e.Call}, "%s was notified at %s that %s had the event %s, but the one-time watch set by its %s had already fired at %s",
				checkers.ClientName(e.Client), e.CallAt, e.Path, typ, r.left.op.Name, r.events[0].CallAt)
		case v.muted.hides(r): // what an older watch was not told comes when its client is back, and goes to all at that path
		case !v.excused(e.Path, typ) && !v.caused(e, typ, r.left.zxid):
			v.replay.Find(WatchCause, typ.String(), outcome.Bug, []uint64{r.left.seq(), e.Call}, "%s was notified at %s that %s had the event %s, but no such change had happened since its %s set the watch",
				checkers.ClientName(e.Client), e.CallAt, e.Path, typ, r.left.op.Name)
		}
	}
}
