package apache

import (
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Reader is a client of a server that has become read-only. It tries one write, and reads the whole tree once. It ends
// without a result if the server leaves that mode first.
type Reader struct {
	observer *Observer
	server   *server
	changes  int // of the server, when it became read-only
	session  *native.Session
	alarm    clock.Alarm
	walk     walk
	write    wire.Code
	done     bool
}

// NewReader starts a Reader.
func (o *Observer) NewReader(server int, n net.Network, alarm clock.Alarm, now clock.Now) *Reader {
	cfg, s := o.clientOf(server), o.servers[server-1]
	cfg.ReadOnly = true
	r := &Reader{observer: o, server: s, changes: s.changes, session: native.New(cfg, n), alarm: alarm}
	r.walk = walk{nodes: nodes{}, next: []wire.Request{{Op: wire.OpGetChildren, Path: tree.Root}}}
	r.session.Submit(now, wire.Request{Op: wire.OpCreate, Path: "/read-only", ACL: wire.WorldACL(wire.PermAll)}, func(reply wire.Reply, _ error) {
		r.write, r.walk.spoiled = reply.Err, reply.Zxid <= 0
	})
	r.Wake(now)
	return r
}

func (r *Reader) over() bool { return r.done || r.walk.spoiled || r.server.changes != r.changes }

// NetEvent implements sim.Server.
func (r *Reader) NetEvent(now clock.Now, ev net.Event) {
	if !r.over() {
		r.session.NetEvent(now, ev)
		r.Wake(now)
	}
}

// DiskDone implements sim.Server.
func (*Reader) DiskDone(clock.Now, disk.Done) {}

// Wake implements sim.Server.
func (r *Reader) Wake(now clock.Now) {
	if r.over() {
		return
	}
	r.session.Wake(now)
	r.walk.submit(r.session, now)
	if r.done = r.walk.pending == 0 && !r.walk.spoiled; r.done {
		r.observer.compareReadOnly(r.server.id, &r.walk, r.write)
	}
	r.alarm.Set(r.session.Due())
}

// compareReadOnly reports whether a read-only server has refused a write, and has the tree that the proposals up to its zxid
// make. They need not be committed.
func (o *Observer) compareReadOnly(server int, w *walk, write wire.Code) {
	if write != wire.NotReadOnly {
		o.step(server, readOnlyWrites, w.zxid, "is read-only, but answers a create with %s", write)
		return
	}
	for _, z := range o.order.path(w.zxid) {
		if _, found := o.find(server, z); !found {
			return
		}
	}
	want := o.order.nodesAt(w.zxid)
	if wrong := w.differences(want); len(wrong) > 0 {
		o.step(server, readOnlyDiffers, w.zxid, "is read-only at zxid %s: %s is %s, and the proposals up to there make it %s%s",
			w.zxid, wrong[0], w.nodes.describe(wrong[0]), want.describe(wrong[0]), andMore(len(wrong)-1))
		return
	}
	o.step(server, readOnlyAgrees, w.zxid, "refuses a write, and shows the tree of zxid %s to a read-only client", w.zxid)
}
