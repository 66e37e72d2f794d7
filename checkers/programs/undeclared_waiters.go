package programs

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// busyGap is the longest time between two turns at a lock that is plainly in use. Its undeclared waiters then prolong no run.
const busyGap = 100 * time.Millisecond

// place is where the contenders for a lock or an election create their nodes.
type place struct {
	name     string // as declared
	election bool
	path     wire.Path // of the one node that all compete for, or of the parent of a queue
	queue    bool
}

func placeOf(g *grant, node wire.Path) place {
	p := place{name: g.name, election: g.election, path: node, queue: numbered.MatchString(string(node))}
	if p.queue {
		p.path = node.Parent()
	}
	return p
}

func (p place) has(node wire.Path) bool {
	if p.queue {
		return node != "" && node != "/" && node.Parent() == p.path
	}
	return node == p.path
}

// places infers them from the last node that each holder created before its grant. A persistent node counts only if the
// holder deletes it afterwards; otherwise it may be a parent.
func (m *moment) places(election bool) (all []place) {
	for _, g := range m.grants {
		if g.election != election || slices.ContainsFunc(all, func(p place) bool { return p.name == g.name }) {
			continue
		}
		if p, known := m.placeNamed(g.name, election); known && !election {
			all = append(all, p)
			continue
		}
		create := last(m.requestsBetween(g.client, g.start, g.from), func(op *history.Op) bool {
			return isCreate(op) && op.Status == history.OK && (!election || within(op.Path, wire.Path(g.name)))
		})
		if create == nil {
			continue
		}
		isNode := func(n *ephemeral) bool { return n.path == create.Path }
		deletes := func(op *history.Op) bool { return isDelete(op) && op.Path == create.Path }
		if !slices.ContainsFunc(m.nodes, isNode) && !slices.ContainsFunc(m.requestsBetween(g.client, g.from, checkers.Endless), deletes) {
			continue
		}
		all = append(all, placeOf(g, create.Path))
	}
	return all
}

// undeclaredWaiters returns, oldest first, an AcquireBegan for each running ZooKeeper client whose requests show that it waits for
// a lock, or for leadership. Its position is that of the create with which the wait began.
func (m *moment) undeclaredWaiters(election bool) (all []*history.Fact) {
	if !m.holdRules {
		return nil
	}
	for _, p := range m.places(election) {
		for _, g := range m.guests {
			if create := m.waitOf(g, p); create != nil && (election || !m.contenders[g.client]) {
				all = append(all, waitFrom(create, p))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *history.Fact) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

func waitFrom(create *history.Op, p place) *history.Fact {
	return &history.Fact{Kind: history.AcquireBegan, Seq: create.Call, At: create.CallAt, Client: create.Client, Path: wire.Path(p.name)}
}

// waitOf returns the first create of a client at a place since its last grant, if the client has not given up since.
func (m *moment) waitOf(g *guest, p place) *history.Op {
	since := g.born
	if latest := last(m.grants, func(o *grant) bool { return o.client == g.client && o.election == p.election }); latest != nil {
		since = max(since, latest.from)
	}
	var first, create, latest *history.Op
	for _, op := range m.requestsBetween(g.client, since, checkers.Endless) {
		if isCreate(op) && p.has(op.Path) {
			first, create = cmp.Or(first, op), op
		}
		if op.Path != "" && within(op.Path, p.path) {
			latest = op
		}
	}
	if first == nil || !m.isRunning(g.client, first.Call) {
		return nil
	}
	queued := slices.ContainsFunc(m.nodes, func(n *ephemeral) bool { return n.exists() && n.client == g.client && p.has(n.path) })
	polls := m.now.Sub(create.CallAt) <= retryGap || queued && isRead(latest) && m.now.Sub(latest.CallAt) <= retryGap
	persistent := p.election || since > g.born // a client that has had no turn at a lock may have wanted just one attempt
	if polls || m.stillWatches(latest) || persistent && m.sleepsThroughExpiry(latest) {
		return first
	}
	return nil
}

// sleepsThroughExpiry reports whether a request has asked for a watch, and its client has got a new session since, but sent
// nothing in it.
func (m *moment) sleepsThroughExpiry(watch *history.Op) bool {
	later := m.requestsBetween(watch.Client, watch.Call, checkers.Endless)
	renews := func(op *history.Op) bool {
		return isHandshake(op) && op.Status == history.OK && op.Session != watch.Session
	}
	acts := func(op *history.Op) bool { return op.Path != "" || isClose(op) }
	return watch.Watches && isAnswered(watch) && slices.ContainsFunc(later, renews) && !slices.ContainsFunc(later, acts)
}

// stillWatches reports whether a request has asked for a watch that has not fired, in a session that lives.
func (m *moment) stillWatches(op *history.Op) bool {
	return op.Watches && !slices.ContainsFunc(m.Facts, func(f history.Fact) bool {
		fired := f.Kind == history.WatchFired && f.Client == op.Client && f.Path == op.Path && f.Seq > op.Return
		return fired || f.Kind == history.SessionClosed && f.Session == op.Session
	}) && isAnswered(op)
}

// undeclaredLockWaiters leaves out the clients that hold a lock which is kept for good: the owner of one shard may stand by
// for another.
func (m *moment) undeclaredLockWaiters() []*history.Fact {
	return slices.DeleteFunc(m.undeclaredWaiters(false), func(w *history.Fact) bool {
		return slices.ContainsFunc(m.grants, func(held *grant) bool {
			if held.client != w.Client || held.until != checkers.Endless {
				return false
			}
			return held.election || held.name == string(w.Path) || !m.isTakenInTurns(held.name)
		})
	})
}

// isTakenInTurns reports whether a lock was released before the first fault.
func (m *moment) isTakenInTurns(lock string) bool {
	return slices.ContainsFunc(m.grants, func(g *grant) bool {
		return g.name == lock && g.until < m.firstFault() && g.node != nil && g.node.removal == byRequest
	})
}
