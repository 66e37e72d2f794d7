package caveats

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// line infers from watches who waits behind whom, so it needs no declarations. A client waits from when it watches a node
// other than the one it created last, until it is notified or disconnected.
type line struct {
	created map[int]wire.Path // by client
	waiters []watcher         // in the order in which they began to wait
	formed  bool              // some waiter has had another behind it
	heads   map[int]bool      // by client: it was found to hold the node that it created last
}

type watcher struct {
	client  int
	watches wire.Path
}

// answered sees a request with its reply. It returns the waiter that has just got another behind it, or 0.
func (l *line) answered(op *history.Op) (middle int) {
	if op.Status == history.OK && slices.ContainsFunc(creates, func(c wire.OpCode) bool { return c.String() == op.Name }) {
		if l.created == nil {
			l.created, l.heads = map[int]wire.Path{}, map[int]bool{}
		}
		l.created[op.Client], l.heads[op.Client] = op.Path, false
	}
	watches := op.Watches && (op.Status == history.OK || op.Name == wire.OpExists.String())
	if !watches || op.Path == l.created[op.Client] {
		return 0
	}
	l.woken(op.Client)
	for _, other := range l.waiters {
		switch {
		case op.Path == l.created[other.client], op.Path == other.watches: // in a herd, all watch one node
			middle = other.client
		case other.watches == l.created[op.Client]: // the one behind was faster
			middle = op.Client
		}
	}
	l.waiters = append(l.waiters, watcher{op.Client, op.Path})
	l.formed = l.formed || middle > 0
	return middle
}

// newHead reports, once for each node, that others wait for a client's node or its directory, and the client waits for nothing.
func (l *line) newHead(client int) bool {
	node := l.created[client]
	if node == "" || l.heads[client] || l.waitsWith(client, node) {
		return false
	}
	l.heads[client] = slices.ContainsFunc(l.waiters, func(w watcher) bool { return w.watches == node || w.watches == node.Parent() })
	return l.heads[client]
}

// waitsWith reports whether a client waits, and the node is its place in the line.
func (l *line) waitsWith(client int, node wire.Path) bool {
	return l.created[client] == node && slices.ContainsFunc(l.waiters, func(w watcher) bool { return w.client == client })
}

func (l *line) woken(client int) {
	l.waiters = slices.DeleteFunc(l.waiters, func(w watcher) bool { return w.client == client })
}
