package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// muted is why a watch may rightly be silent.
type muted struct {
	hidden []wire.Path               // have got an ACL by which not everybody may read: who may not is not told
	left   map[watchAt][]*history.Op // a server keeps one mode for them all, the last (ZOOKEEPER-4466)
}

type watchAt struct {
	client int
	path   wire.Path
}

func mutedIn(log *history.Log) *muted {
	m := &muted{left: map[watchAt][]*history.Op{}}
	for _, z := range log.InitialZnodes() {
		if z.Restricted {
			m.hidden = append(m.hidden, z.Path)
		}
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Call || op.Detail == nil || op.Status == history.Fail {
			continue
		}
		if at := (watchAt{op.Client, op.Path}); leaves[op.Name] && !slices.ContainsFunc(m.left[at], func(o *history.Op) bool { return sameMode(o, op) }) {
			m.left[at] = append(m.left[at], op)
		}
		m.guard(op.Path, op.Detail.Grants())
		for _, p := range op.Detail.Parts {
			m.guard(p.Path, p.Grants())
		}
	}
	return m
}

func sameMode(a, b *history.Op) bool {
	return (a.Name == "addwatch") == (b.Name == "addwatch") && a.Detail.Mode == b.Detail.Mode
}

// guard records a node whose ACL does not let everybody read.
func (m *muted) guard(path wire.Path, acl []history.Grant) {
	if len(acl) > 0 && !slices.ContainsFunc(acl, func(g history.Grant) bool {
		return g.Scheme == "world" && g.ID == "anyone" && g.Perms&int(wire.PermRead) != 0
	}) {
		m.hidden = append(m.hidden, path)
	}
}

// has reports whether a watch is excused from telling. It is for the whole run: when the ACL or the mode held is not followed.
func (m *muted) has(r *registration) bool {
	return len(m.left[watchAt{r.left.op.Client, r.left.path}]) > 1 || m.hides(r)
}

func (m *muted) hides(r *registration) bool {
	return slices.ContainsFunc(m.hidden, func(p wire.Path) bool {
		return mayBe(r.left.path, p) || r.recursive() && covers(r.left.path, p)
	})
}
