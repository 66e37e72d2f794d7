package checkers

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Orphan judges that a failed lock or unlock call left no node of its own behind. Without
// any evidence of nodes it examines nothing.
func Orphan() Checker {
	return builtIn(orphanChecker, func(e *Evidence, r *Result) {
		o := &orphan{Result: r, Evidence: e, nodes: e.Ephemerals()}
		if len(o.nodes) > 0 {
			o.judge()
		}
	})
}

func (n *Ephemeral) isChildOf(lock string) bool {
	return strings.HasPrefix(n.Path, strings.TrimSuffix(lock, "/")+"/")
}

type orphan struct {
	*Result
	*Evidence
	nodes []*Ephemeral
}

func (o *orphan) judge() {
	granted := map[int]*history.Op{} // the latest acquire of each client that said yes
	for i := range o.Ops {
		op := &o.Ops[i]
		if op.Kind != history.Acquire && op.Kind != history.Release || op.Return == 0 {
			continue
		}
		o.Examined(1)
		switch {
		case failed(op):
			o.Threat(lockCallFailed, 1)
			o.judgeFailed(op, granted[op.Client], i)
		case op.Kind == history.Acquire:
			granted[op.Client] = op
		}
	}
}

func (o *orphan) judgeFailed(op, granted *history.Op, i int) {
	if op.Kind == history.Acquire {
		if n := o.leftByLock(op, o.nextAcquire(op.Client, i)); n != nil && !o.isAccountedFor(op, n) && !o.wentWithSession(op, n) {
			o.leaves("failed Lock leaves its node", outcome.Bug, "Lock", op, n)
		}
		return
	}
	if granted != nil && granted.Name == op.Name && !o.Died.Between(op.Client, granted.Call, op.Call) {
		// The caller of a failed Unlock knows its node and may try again while its session
		// lives: that the node stays until then is how ephemeral nodes are documented. The
		// caller of a failed Lock has nothing to try it with.
		if n := o.leftByUnlock(op, granted); n != nil && !o.wentWithSession(op, n) {
			o.leaves("failed Unlock leaves its node", outcome.Limitation, "Unlock", op, n)
		}
	}
}

// leftByLock finds a node that the call made and that outlived it, or that its request
// made only later.
func (o *orphan) leftByLock(op *history.Op, next uint64) *Ephemeral {
	for _, n := range o.nodes {
		mine := o.index().Session(n.Session).Client == op.Client && n.isChildOf(op.Name)
		if mine && n.Leftover && op.Call < n.Created && n.Created < next && n.Deleted > op.Return && !o.isOfNextAttempt(op, n) {
			return n
		}
	}
	return nil
}

// leftByUnlock finds the node of the grant: by its token, which is its czxid, or else by
// having been made during the acquire.
func (o *orphan) leftByUnlock(op, granted *history.Op) *Ephemeral {
	for _, n := range o.nodes {
		own := n.Zxid == wire.Zxid(granted.Token)
		if granted.Token == 0 {
			own = granted.Call < n.Created && n.Created < granted.Return
		}
		mine := own && o.index().Session(n.Session).Client == op.Client && n.isChildOf(op.Name)
		if mine && n.Leftover && n.Deleted > op.Return {
			return n
		}
	}
	return nil
}

// nextAcquire is where the client asks for a lock again, whatever it is told: what is created from there
// on may belong to that call.
func (o *orphan) nextAcquire(client, i int) uint64 {
	for _, op := range o.Ops[i+1:] {
		if op.Client == client && (op.Kind == history.Acquire || op.Kind == history.Phantom) {
			return op.Call
		}
	}
	return Endless
}

func (o *orphan) leaves(shape string, class outcome.Class, call string, op *history.Op, n *Ephemeral) {
	o.Find(orphanNode, shape, class, []uint64{op.Call, n.Created},
		"%s's %s of %s failed at %s (%s) but left its node %s (zxid %s), which blocks all later waiters",
		o.HostName(op.Client), call, op.Name, op.ReturnAt, reason(op), n.Path, n.Zxid)
}

func reason(op *history.Op) string {
	if op.Error != "" {
		return op.Error
	}
	return "status " + string(op.Status)
}
