package properties

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// replay moves a state through the committed transactions of the index.
type replay struct {
	index   *held.Index
	state   *state
	initial []history.Znode
	roles   map[int]Process
	applied *held.Transaction // nil at the initial tree
	rest    []*held.Transaction
	at      clock.Instant // when the state became the true one
	gap     string        // why the replay has ended early, if it has
}

func (set Set) newReplay(log *history.Log, s *state) *replay {
	x := held.Of(log)
	return replay{index: x, initial: set.Initial, roles: set.Processes, rest: x.Transactions()}.onto(s)
}

// onto returns a copy of a replay that has not begun, for a new state.
func (r replay) onto(s *state) *replay {
	s.processes = r.roles
	if len(r.rest) > 0 && r.rest[0].Kind != history.NodeChanged { // the servers are ZooKeeper's
		s.hidden = 1
	}
	s.reset(r.initial)
	r.state = s
	return &r
}

// next moves to the next different tree before a position, and reports whether there is one.
func (r *replay) next(end uint64) bool {
	for len(r.rest) > 0 && r.rest[0].Seq < end {
		if r.step() {
			return true
		}
	}
	return false
}

// skipTo moves to the tree at an instant.
func (r *replay) skipTo(at clock.Instant) {
	for len(r.rest) > 0 && r.rest[0].At <= at {
		r.step()
	}
}

func (r *replay) step() (changed bool) {
	t := r.rest[0]
	r.at = max(r.at, t.At)
	switch {
	case t.Gap:
		r.rest, r.gap = nil, "the tree is not known, because no server has reported a transaction before "+t.Zxid.String()
		return false
	case t.Prev != r.applied:
		r.restore(t.Prev)
		return true
	}
	r.rest = r.rest[1:]
	r.apply(t)
	return len(t.Changes) > 0
}

// restore goes back to an older tree, as the ensemble did when it lost data. That is no transaction.
func (r *replay) restore(to *held.Transaction) {
	var kept []*held.Transaction
	for t := to; t != nil; t = t.Prev {
		kept = append(kept, t)
	}
	r.state.reset(r.initial)
	r.applied = nil
	for _, t := range slices.Backward(kept) {
		r.apply(t)
	}
	r.state.begin(nil)
}

func (r *replay) apply(t *held.Transaction) {
	r.applied = t
	if len(t.Changes) == 0 {
		return
	}
	x := &transaction{Commit: recorded.Commit{Zxid: int64(t.Zxid), At: t.At, Operation: t.Op.String(), Author: t.Author}, millis: t.Millis}
	switch {
	case t.Kind == history.NodeChanged: // reported by a service of guests
		x.Operation = "write"
	case t.Op == wire.OpCloseSession && t.Xid == 0:
		x.Operation, x.Author = "session expiry", r.index.Session(t.Session).Client
	}
	for _, f := range t.Changes {
		x.changes = append(x.changes, change{fact: f, owner: r.index.OwnerOf(f)})
	}
	r.state.apply(x)
}
