package apache

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Auditor is a client that reads the whole tree of one server. Its session is a transaction, or else it begins with a sync, so
// a server that answers it has applied everything that was committed before.
type Auditor struct {
	observer *Observer
	server   int
	session  *native.Session
	alarm    clock.Alarm
	walk     walk
	done     bool
}

// walk is one attempt to read a tree at a single zxid.
type walk struct {
	next    []wire.Request
	pending int
	zxid    wire.Zxid // of the replies so far
	spoiled bool      // a request has failed, or the tree has changed
	nodes   nodes
	hidden  []wire.Path // by their ACLs

	listsLeaves bool
}

// NewAuditor starts the audit of a server. One that is no member need not serve.
func (o *Observer) NewAuditor(server int, n net.Network, alarm clock.Alarm, now clock.Now) *Auditor {
	a := &Auditor{observer: o, server: server, session: native.New(o.clientOf(server), n), alarm: alarm, walk: walk{spoiled: true}}
	a.done = !o.isMember(server) && !o.servers[server-1].serving
	a.Wake(now)
	return a
}

func (o *Observer) clientOf(server int) native.Config {
	only := []net.Addr{net.MakeAddr(o.settings.Hosts[server-1], ClientPort)}
	return native.Config{Servers: only, Timeout: 10 * time.Second, Policy: client.GoZK}
}

// Done reports whether the result has been reported.
func (a *Auditor) Done() bool { return a.done }

// GiveUp reports that the server does not serve, unless the audit is done.
func (a *Auditor) GiveUp() {
	if !a.done && a.observer.isMember(a.server) {
		a.observer.explainOutage(a.server)
		a.observer.step(a.server, auditFails, 0, "does not serve a client that audits its tree")
	}
	a.done = true
}

// NetEvent implements sim.Server.
func (a *Auditor) NetEvent(now clock.Now, ev net.Event) {
	a.session.NetEvent(now, ev)
	a.Wake(now)
}

// DiskDone implements sim.Server.
func (*Auditor) DiskDone(clock.Now, disk.Done) {}

// Wake implements sim.Server.
func (a *Auditor) Wake(now clock.Now) {
	if a.done {
		return
	}
	a.session.Wake(now)
	w := &a.walk
	if w.pending == 0 && w.spoiled {
		*w = walk{nodes: nodes{}, next: []wire.Request{{Op: wire.OpGetChildren, Path: tree.Root}}, listsLeaves: a.observer.settings.ListsLeaves}
		if a.observer.settings.Reconfig {
			w.next = append(w.next, wire.Request{Op: wire.OpGetData, Path: tree.ConfigPath})
		}
		if a.observer.settings.LocalSessions {
			w.next = slices.Insert(w.next, 0, wire.Request{Op: wire.OpSync, Path: tree.Root})
		}
	}
	w.submit(a.session, now)
	if a.done = w.pending == 0 && !w.spoiled; a.done {
		a.observer.compare(a.server, w)
		a.observer.compareMembers(a.server, w)
	}
	a.alarm.Set(a.session.Due())
}

func (w *walk) submit(session *native.Session, now clock.Now) {
	for ; len(w.next) > 0 && !w.spoiled; w.next = w.next[1:] {
		q := w.next[0]
		w.pending++
		session.Submit(now, q, func(r wire.Reply, _ error) { w.take(q, r) })
	}
}

func (w *walk) take(q wire.Request, r wire.Reply) {
	w.pending--
	switch {
	case q.Op == wire.OpSync:
		w.spoiled = w.spoiled || r.Zxid <= 0 || r.Err != wire.OK
		return
	case r.Zxid <= 0 || w.zxid != 0 && r.Zxid != w.zxid || r.Err != wire.OK && r.Err != wire.NoAuth:
		w.spoiled = true
	case r.Err == wire.NoAuth:
		w.hidden = append(w.hidden, q.Path)
	case q.Op == wire.OpGetData:
		w.nodes[q.Path] = node{string(r.Data), r.Stat.Czxid, r.Stat.Mzxid, r.Stat.Version, r.Stat.EphemeralOwner}
		if r.Stat.NumChildren != 0 && !w.listsLeaves {
			w.next = append(w.next, wire.Request{Op: wire.OpGetChildren, Path: q.Path})
		}
	default:
		for _, name := range r.Children {
			if p := wire.Path(path.Join(string(q.Path), name)); p != tree.OwnRoot {
				if w.next = append(w.next, wire.Request{Op: wire.OpGetData, Path: p}); w.listsLeaves {
					w.next = append(w.next, wire.Request{Op: wire.OpGetChildren, Path: p})
				}
			}
		}
	}
	w.zxid = r.Zxid
}

// sees reports whether the walk would have read the node at p.
func (w *walk) sees(p wire.Path) bool {
	for ; p != tree.Root; p = p.Parent() {
		if slices.Contains(w.hidden, p) {
			return false
		}
	}
	return true
}

// differences returns the paths at which the walk has not found a tree.
func (w *walk) differences(want nodes) []wire.Path {
	all := maps.Clone(want)
	maps.Copy(all, w.nodes)
	return slices.DeleteFunc(all.paths(), func(p wire.Path) bool {
		return want[p] == w.nodes[p] || tree.Own(p) || !w.sees(p) || slices.Contains(w.hidden, tree.Root)
	})
}

// compare reports whether a server's tree is what the committed transactions up to its zxid make. If that holds for all
// servers, they have the same tree.
func (o *Observer) compare(server int, w *walk) {
	want := o.order.nodesAt(w.zxid)
	wrong := w.differences(want)
	if len(wrong) == 0 {
		var without string
		if gone := slices.DeleteFunc(slices.Clone(o.order.lost), func(p wire.Path) bool { return want[p] != node{} || w.nodes[p] != node{} }); len(gone) > 0 {
			without = fmt.Sprintf(", without %s%s", gone[0], andMore(len(gone)-1))
		}
		o.step(server, auditAgrees, w.zxid, "is audited at zxid %s, and has the tree of the latest leader's history%s", w.zxid, without)
		return
	}
	o.step(server, auditDiffers, w.zxid, "is audited at zxid %s: %s is %s, and the committed transactions make it %s%s",
		w.zxid, wrong[0], w.nodes.describe(wrong[0]), want.describe(wrong[0]), andMore(len(wrong)-1))
}

func (t nodes) describe(p wire.Path) string {
	if n, exists := t[p]; exists {
		return n.String()
	}
	return "missing"
}

func andMore(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(" (and %d more)", n)
}
