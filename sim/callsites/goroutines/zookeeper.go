package goroutines

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites"
)

// zooKeeperRequests is the state of matching the requests in a history with their callers.
type zooKeeperRequests struct {
	next    int              // the first operation that Requested has not seen
	writers map[int][]*Stack // by process: the goroutines that have written since
	pending []batch
}

// batch is requests of one kind, with as many goroutines. Each goroutine has made one of them.
type batch struct {
	ops     []int // in the log
	callers []*goroutine
	library string // the package of the client
}

// methods has, for each request, the names that client libraries give the function which sends it, in lower case. They
// tell a caller from a goroutine that waits in the library for something else, such as a lock.
var methods = map[string][]string{
	"create": {"create"}, "create2": {"create", "create2"}, "createContainer": {"createcontainer"}, "createTTL": {"createttl"},
	"delete": {"delete"}, "setData": {"set", "setdata"}, "multi": {"multi"}, "multiRead": {"multiread"},
	"exists": {"exists"}, "getData": {"get", "getdata"},
	"getChildren": {"children", "getchildren"}, "getChildren2": {"children", "getchildren"},
	"getACL": {"getacl"}, "setACL": {"setacl"}, "sync": {"sync"}, "auth": {"addauth"}, "addWatch": {"addwatch"}, "closeSession": {"close"},
}

// automatic are the requests that a library makes by itself when it connects.
var automatic = []string{history.Handshake, "setWatches", "setWatches2", "auth", "sasl"}

// sends reports whether the stack has the library's function for a request.
func (s *Stack) sends(library string, op *history.Op) bool {
	return slices.ContainsFunc(s.frames, func(f history.Site) bool {
		if f.Package != library {
			return false
		}
		name, watches := strings.CutSuffix(strings.TrimSuffix(method(f.Function), "Ctx"), "W")
		return watches == op.Watches && slices.Contains(methods[op.Name], strings.ToLower(name))
	})
}

// SentToZooKeeper notes that a goroutine has written to a connection whose requests the history records.
func (t *Tracker) SentToZooKeeper(process int, writer *Stack) {
	z := &t.zooKeeper
	if z.writers == nil {
		z.writers = map[int][]*Stack{}
	}
	z.writers[process] = append(z.writers[process], writer)
}

// Requested finds the callers of the requests that the history has gained.
func (t *Tracker) Requested() {
	type kind struct {
		client  int
		name    string
		watches bool
	}
	z := &t.zooKeeper
	var kinds []kind
	ops, total := map[kind][]int{}, map[int]int{}
	for ; z.next < len(t.log.Ops); z.next++ {
		op := &t.log.Ops[z.next]
		if op.Kind != history.Wire || len(z.writers[op.Client]) == 0 {
			continue
		}
		k := kind{op.Client, op.Name, op.Watches}
		if ops[k] == nil {
			kinds = append(kinds, k)
		}
		ops[k] = append(ops[k], z.next)
		total[op.Client]++
	}
	for _, k := range kinds {
		t.findCallers(ops[k], z.writers[k.client], total[k.client])
	}
	clear(z.writers)
}

// findCallers takes like requests of one client, which has just made a total of so many.
func (t *Tracker) findCallers(ops []int, writers []*Stack, total int) {
	op, writer := &t.log.Ops[ops[0]], writers[0]
	library := writer.library()
	callers := t.callers(op.Client, func(g *goroutine) bool { return g.Stack.sends(library, op) })
	switch {
	case len(callers) > 0 || slices.Contains(automatic, op.Name):
	case len(writer.writtenBy()) > 0:
		if !slices.ContainsFunc(writers, func(s *Stack) bool { return s != writer }) {
			t.place(ops, callsites.Site{Lines: writer.writtenBy()})
		}
	case len(ops) == total:
		callers = t.callers(op.Client, func(g *goroutine) bool { return g.fresh && g.Stack.awaitsReply(library) })
	}
	if len(callers) >= len(ops) {
		t.place(ops, t.siteOf(callers, library))
	}
	if len(callers) == len(ops) {
		for _, g := range callers {
			g.busy, g.Client = true, op.Client
		}
		t.zooKeeper.pending = append(t.zooKeeper.pending, batch{ops, callers, library})
	}
}

func (t *Tracker) place(ops []int, site callsites.Site) {
	for _, i := range ops {
		t.store.Place(t.log.Ops[i].Call, site)
	}
}

// matchReplies splits each batch: the goroutines that have moved on made the requests that were answered. If their
// numbers differ, one is back at the same place or has given up, and nothing more can be learned.
func (t *Tracker) matchReplies() {
	var pending []batch
	for _, b := range t.zooKeeper.pending {
		done, open := b, b
		done.ops, open.ops = partition(b.ops, func(i int) bool { return t.log.Ops[i].Return != 0 })
		done.callers, open.callers = partition(b.callers, func(g *goroutine) bool { return g.left })
		if len(done.ops) != len(done.callers) {
			for _, g := range open.callers {
				g.busy, g.fresh = false, true
			}
			continue
		}
		t.place(done.ops, t.siteOf(done.callers, b.library))
		t.place(open.ops, t.siteOf(open.callers, b.library))
		if len(open.ops) > 0 {
			pending = append(pending, open)
		}
	}
	t.zooKeeper.pending = pending
}

func partition[T any](all []T, test func(T) bool) (yes, no []T) {
	for _, x := range all {
		if test(x) {
			yes = append(yes, x)
		} else {
			no = append(no, x)
		}
	}
	return yes, no
}
