package travel

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// znode is what is known of one: guests do not say what they write.
type znode struct {
	data    string
	version int
	owner   wire.SessionID // of an ephemeral one
}

// change is a znode after a transaction; none if it is gone.
type change struct {
	path string
	now  *znode
}

// tree is what a server has as a whole. Sessions belong to it.
type tree struct {
	nodes    map[string]znode
	sessions []wire.SessionID
}

// trees knows what each server has applied. Servers report a digest of the tree with each
// transaction, so one that is loaded from a disk or got from a leader is found again by that.
type trees struct {
	of         map[int]*version    // what each server has now
	known      map[uint64]*version // by digest
	requests   *requests.Index
	calls      map[request]*history.Op // of the built-in client, which never reuses an xid; they have the data
	ephemerals map[place][]*history.Fact
}

// version is a tree, as what it adds to an older one.
type version struct {
	before         *version
	changes        []change
	opened, closed wire.SessionID
}

type request struct {
	session wire.SessionID
	xid     int32
}

type place struct {
	server int
	zxid   wire.Zxid
}

func newTrees(log *history.Log) *trees {
	t := &trees{
		of: map[int]*version{}, known: map[uint64]*version{}, requests: requests.NewIndex(log),
		calls: map[request]*history.Op{}, ephemerals: map[place][]*history.Fact{},
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Call {
			t.calls[request{op.Session, op.Xid}] = op
		}
	}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.NodeCreated || f.Kind == history.NodeDeleted {
			at := place{f.Server, f.Zxid}
			t.ephemerals[at] = append(t.ephemerals[at], f)
		}
	}
	return t
}

func (t *trees) stop(server int) { delete(t.of, server) }

// apply carries out the transaction of a fact in the server's tree, and returns what changed.
func (t *trees) apply(f *history.Fact) []change {
	v := &version{before: t.of[f.Server]}
	v.changes = t.changes(v, f)
	switch f.Op {
	case wire.OpCreateSession:
		v.opened = f.Session
	case wire.OpCloseSession:
		v.closed = f.Session
	}
	t.of[f.Server] = v
	if t.known[f.Hash] == nil {
		t.known[f.Hash] = v
	}
	return v.changes
}

// restore gives the server the tree with the digest of the fact, which is empty if nobody is known
// to have had it.
func (t *trees) restore(f *history.Fact) tree {
	t.of[f.Server] = t.known[f.Hash]
	return t.of[f.Server].whole()
}

func (v *version) whole() tree {
	all := tree{nodes: map[string]znode{}}
	var line []*version
	for ; v != nil; v = v.before {
		line = append(line, v)
	}
	for _, v := range slices.Backward(line) {
		for _, c := range v.changes {
			delete(all.nodes, c.path)
			if c.now != nil {
				all.nodes[c.path] = *c.now
			}
		}
		if v.opened != 0 {
			all.sessions = append(all.sessions, v.opened)
		}
		all.sessions = slices.DeleteFunc(all.sessions, func(s wire.SessionID) bool { return s == v.closed })
	}
	return all
}

// changes is what a transaction does. What happens to ephemeral nodes servers say themselves; the
// rest is known from who asked for it.
func (t *trees) changes(v *version, f *history.Fact) []change {
	var all []change
	for _, e := range t.ephemerals[place{f.Server, f.Zxid}] {
		c := change{path: string(e.Path)}
		if e.Kind == history.NodeCreated {
			c.now = &znode{owner: e.Session, data: t.dataOf(f)}
		}
		all = append(all, c)
	}
	op, path := f.Op, string(f.Path)
	if asker := t.requests.Request(t.requests.Behind(f)); path == "" && asker != nil {
		path = string(asker.Path)
	}
	switch {
	case op == wire.OpMulti:
		return append(all, t.parts(v, f)...)
	case len(all) > 0 || path == "":
		return all
	case op == wire.OpCreate || op == wire.OpCreate2 || op == wire.OpCreateContainer || op == wire.OpCreateTTL:
		return []change{{path, &znode{data: t.dataOf(f)}}}
	case op == wire.OpDelete || op == wire.OpDeleteContainer:
		return []change{{path, nil}}
	case op == wire.OpSetData:
		return []change{v.written(path, t.dataOf(f))}
	}
	return nil
}

func (t *trees) dataOf(f *history.Fact) string {
	if call := t.calls[request{f.Session, f.Xid}]; call != nil {
		return call.Text
	}
	return ""
}

// parts is what a multi does to nodes that are not ephemeral.
func (t *trees) parts(v *version, f *history.Fact) (all []change) {
	call := t.calls[request{f.Session, f.Xid}]
	if call == nil || call.Detail == nil {
		return nil
	}
	for _, p := range call.Detail.Parts {
		switch {
		case strings.HasPrefix(p.Name, "create") && !p.Mode.Ephemeral():
			all = append(all, change{string(p.Path), &znode{data: p.Text}})
		case strings.HasPrefix(p.Name, "delete"):
			all = append(all, change{string(p.Path), nil})
		case strings.HasPrefix(p.Name, "set"):
			all = append(all, v.written(string(p.Path), p.Text))
		}
	}
	return all
}

// written is the node with other data, one version on.
func (v *version) written(path, data string) change {
	now := znode{}
	if old := v.find(path); old != nil {
		now = *old
	}
	now.version++
	now.data = data
	return change{path, &now}
}

func (v *version) find(path string) *znode {
	for ; v != nil; v = v.before {
		for _, c := range slices.Backward(v.changes) {
			if c.path == path {
				return c.now
			}
		}
	}
	return nil
}
