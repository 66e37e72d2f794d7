package contract

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// kind is what a watch waits for. The kinds are in the order of the lists of a setWatches2.
type kind int

const (
	onData kind = iota
	onCreation
	onChildren
	persistent
	recursive
)

// watch is the model of one watch.
type watch struct {
	op    *history.Op
	path  wire.Path
	kind  kind
	due   []delivery // that the program has not taken yet
	ended moment     // when its last event became due; zero while it is live
}

// delivery is an event, by its name in the history.
type delivery struct {
	name string
	path wire.Path
	moment
}

// kindOf returns the watch that a request sets if its reply has a code.
func kindOf(r *wire.Request, code wire.Code) (k kind, sets bool) {
	switch {
	case r.Op == wire.OpAddWatch && r.Mode == wire.AddPersistentRecursive:
		return recursive, code == wire.OK
	case r.Op == wire.OpAddWatch:
		return persistent, code == wire.OK
	case r.Op == wire.OpGetChildren2:
		return onChildren, r.Watch && code == wire.OK
	case r.Op == wire.OpExists && code == wire.NoNode:
		return onCreation, r.Watch
	}
	return onData, r.Watch && code == wire.OK
}

func (m *replica) arm(x *call) {
	if k, sets := kindOf(x.want, x.reply.Err); sets {
		w := &watch{op: x.op, path: x.want.Path, kind: k}
		m.watches[x.op.Call], m.live = w, append(m.live, w)
	}
}

func (m *replica) drop(w *watch) {
	m.live = slices.DeleteFunc(m.live, func(other *watch) bool { return other == w })
}

func (m *replica) deliver(w *watch, name string, path wire.Path, last bool) {
	if w.due = append(w.due, delivery{"watch " + name, path, m.now}); last {
		w.ended = m.now
		m.drop(w)
	}
}

// concerns reports whether a notification is for the watch.
func (w *watch) concerns(n wire.Notification) bool {
	ofChildren := n.Type == wire.NodeChildrenChanged
	switch {
	case w.kind == recursive:
		return !ofChildren && (w.path == "/" || strings.HasPrefix(string(n.Path)+"/", string(w.path)+"/"))
	case w.path != n.Path:
		return false
	case w.kind == onChildren:
		return ofChildren || n.Type == wire.NodeDeleted
	}
	return w.kind == persistent || !ofChildren
}

var eventNames = map[wire.EventType]string{
	wire.NodeCreated: "created", wire.NodeDeleted: "deleted", wire.NodeDataChanged: "data changed", wire.NodeChildrenChanged: "children changed",
}

const gone = "watch gone"

func (m *replica) notify(n wire.Notification) {
	m.r.Threat(notified, 1)
	for _, w := range slices.Clone(m.live) {
		if w.concerns(n) {
			m.deliver(w, eventNames[n.Type], n.Path, w.kind < persistent)
		}
	}
}

// notifyOfSession delivers the new state of the session, as the policy says.
func (m *replica) notifyOfSession() {
	policy, name := m.Policy.OnDisconnect, "session "+m.state.String()
	last := m.over() || policy == client.WatchesEnded && m.state == client.Disconnected
	if m.over() && policy != client.WatchesTell {
		name = gone
	}
	for _, w := range slices.Clone(m.live) {
		if last || policy == client.WatchesTell {
			m.deliver(w, name, w.path, last)
		}
	}
}

// watchEvent checks what the program does with a watch, and what it gets from it.
func (m *replica) watchEvent(w *watch, op *history.Op) {
	m.r.Examined(1)
	switch {
	case op.Name == history.WatchRemoved && w.ended.seq == 0:
		m.deliver(w, gone, w.path, true)
	case op.Name == history.Waiting && m.now.seq == op.Return:
		m.checkWait(w, op)
	case op.Source != history.FromWatch:
	case len(w.due) == 0:
		m.find(Watches, "event without a cause", w.op.Call, "the watch of its %s on %s delivered %q for %s; nothing was due", w.op.Name, w.path, op.Name, op.Path)
	case w.due[0].name != op.Name || w.due[0].path != op.Path:
		m.find(Watches, "wrong event", w.due[0].seq, "the watch of its %s on %s delivered %q for %s; expected %q for %s", w.op.Name, w.path, op.Name, op.Path, w.due[0].name, w.due[0].path)
	default:
		w.due = w.due[1:]
	}
}

// checkWait checks a call of Wait that has returned.
func (m *replica) checkWait(w *watch, op *history.Op) {
	ready := w.ended
	if len(w.due) > 0 {
		ready = w.due[0].moment
	}
	switch over := op.Failure() == history.WatchOver; {
	case over && (w.ended.seq == 0 || len(w.due) > 0):
		m.find(Watches, "ends early", w.op.Call, "the watch of its %s on %s reports that it is over, before its last event", w.op.Name, w.path)
	case ready.seq != 0 && (m.overdue(max(ready.at, op.CallAt), 0) || op.Failure() == history.GaveUp && ready.seq < op.Call):
		m.find(Watches, "event is not delivered", ready.seq, "the watch of its %s on %s has had an event, or been over, since %s, but the program was left waiting", w.op.Name, w.path, ready.at)
	}
}

// restore checks one setWatches. It must name only live watches, relative to the last reply, and follow the credentials.
func (m *replica) restore(r *wire.Request) {
	c := m.conn
	if len(c.credentials) > 0 || r.RelativeZxid != m.seen {
		m.find(Restores, "setWatches", m.changed.seq, "it restores watches relative to zxid %s, with %d credentials still unsent; its last reply had zxid %s", r.RelativeZxid, len(c.credentials), m.seen)
	}
	for k, paths := range [][]string{r.DataWatches, r.ExistWatches, r.ChildWatches, r.PersistentWatches, r.RecursiveWatches} {
		if paths == nil && (kind(k) < persistent || r.Op == wire.OpSetWatches2) {
			m.find(Restores, "null list", m.changed.seq, "its setWatches has a null list, at which ZooKeeper stops reading")
		}
		for _, path := range paths {
			named := func(w *watch) bool { return w.kind == kind(k) && string(w.path) == path }
			if !slices.ContainsFunc(c.watches, named) {
				m.find(Restores, "stale watch", m.changed.seq, "it restores a watch on %s that has ended, is of another kind, or was restored already", path)
			}
			c.watches = slices.DeleteFunc(c.watches, named)
		}
	}
}

// checkRemoval checks that a removeWatches takes nothing from the server that another watch needs.
func (m *replica) checkRemoval(r *wire.Request) {
	removes := func(path wire.Path, k kind) bool {
		data, children := k != onChildren, k == onChildren || k == persistent
		return path == r.Path && (data && r.WatcherType != wire.WatcherChildren || children && r.WatcherType != wire.WatcherData)
	}
	needed := slices.ContainsFunc(m.live, func(w *watch) bool { return removes(w.path, w.kind) }) ||
		slices.ContainsFunc(m.conn.inflight, func(q request) bool {
			k, sets := kindOf(&q.Request, wire.OK)
			return sets && q.call != nil && !q.call.done && removes(q.Path, k)
		})
	if needed {
		m.find(Watches, "removes another watch", 0, "it asked the server to remove its watches on %s, one of which is still in use", r.Path)
	}
}
