package programs

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// checkGrants finds a lock or leadership that was acquired on a session or lease that had already ended.
//
// That the session ended before the declaration proves nothing: a correct program may be paused between the reply that grants the
// lock and its declaration. So each finding needs proof that no reply of the live session can have granted the lock.
func checkGrants(x *run, r *checkers.Result) {
	q := newQueues(x)
	for _, g := range q.grants {
		if g.node == nil {
			q.checkQueuedKey(g, r)
			continue
		}
		r.Examined(1)
		if g.node.removal == withSession && g.node.deleted < g.from {
			r.Threat(lostWhileWaiting, 1)
		}
		if !q.hasOtherNode(g) && !q.checkTurn(g, r) && !q.checkLateRead(g, r) {
			q.checkReplaced(g, r)
		}
	}
	if x.holdRules && len(q.grants) > 0 {
		checkExclusion(q, r)
		q.checkOverstays(holderNotified, r)
	}
}

// hasOtherNode reports whether a grant may rest on another node than its own. A service of guests can report a node after
// a client has used it.
func (q *queues) hasOtherNode(g *grant) bool {
	return slices.ContainsFunc(q.nodes, func(n *ephemeral) bool {
		if n == g.node || n.client != g.client || n.deleted < g.from || !q.serves(g, n) {
			return false
		}
		return q.ownedAt(g, n) && n.session != g.node.session || g.from < n.created && n.created < g.until && !q.hasSessions()
	})
}

// predecessor returns the grant of another client whose node was in front of that of g for longest, or nil.
func (q *queues) predecessor(g *grant) (before *grant) {
	for _, o := range q.grants {
		rivals := o.client != g.client && o.name == g.name && o.election == g.election && o.node != nil && o.node.dir() == g.node.dir()
		excludes := q.permits[g.name] <= 1 && !(g.isShared() && o.isShared())
		if rivals && excludes && o.node.born < g.node.born && o.node.ended > g.node.born && (before == nil || o.node.ended > before.node.ended) {
			before = o
		}
	}
	return before
}

// checkTurn reports a grant whose node was behind that of another holder for as long as it existed.
func (q *queues) checkTurn(g *grant, r *checkers.Result) (found bool) {
	n := g.node
	if n.created < g.start || n.deleted > g.from || n.removal == byRequest {
		return false
	}
	before := q.predecessor(g)
	if before == nil || before.node.ended <= n.ended {
		return false
	}
	r.FindWithCause(n.deleted, GrantIsLive, "its node was gone before its turn", outcome.Bug, []uint64{n.created, n.deleted, before.evidence, g.evidence},
		"%s %s at %s, but its node %s had been deleted with its session or lease at %s, while it was still waiting behind %s",
		who(r, g.client), g.verb(), g.at, n.path, q.timeOf(n.deleted), who(r, before.client))
	return true
}

// checkLateRead reports a grant whose node did come first, but whose client learned that only from a read of a state in
// which the node was gone. Revisions decide, because a service may report a request some time after it has served it.
func (q *queues) checkLateRead(g *grant, r *checkers.Result) (found bool) {
	n := g.node
	if n.created < g.start || n.deleted > g.from || n.removal != withSession || n.endRevision == 0 {
		return false
	}
	before := q.predecessor(g)
	if before == nil || before.node.endRevision == 0 {
		return false
	}
	var late *history.Fact
	for i := range q.Facts {
		switch f := &q.Facts[i]; {
		case !isReply(f) || f.Client != g.client || f.Seq < g.start || f.Seq > g.from || f.Service.Revision < before.node.endRevision:
		case f.Service.Revision < n.endRevision:
			return false // this reply may have granted it
		case within(f.Path, n.dir()):
			late = f
		}
	}
	if late == nil {
		return false
	}
	r.FindWithCause(n.deleted, GrantIsLive, "its node was gone when it saw its turn", outcome.Bug, []uint64{n.created, n.deleted, late.Seq, g.evidence},
		"%s %s at %s, after a read of revision %d, but its node %s had been deleted with its lease in revision %d, at %s",
		who(r, g.client), g.verb(), g.at, late.Service.Revision, n.path, n.endRevision, q.timeOf(n.deleted))
	return true
}

// isReply reports whether a fact is a request whose reply shows a state of the service. That of a new watch does not.
func isReply(f *history.Fact) bool {
	return f.Kind == history.ServiceActed && f.Service != nil && f.Service.Kind == history.RequestServed && f.Service.Name != "Watch"
}

func (g *grant) verb() string {
	if g.election {
		return "became the leader of " + g.name
	}
	return "acquired " + g.name
}

// lateCallback is how long a program may lead by a callback that was queued before its session ended. The next callback corrects it.
const lateCallback = time.Second

// checkReplaced reports a grant that a ZooKeeper client derived, in a new session, from the node of a session that it had lost.
func (q *queues) checkReplaced(g *grant, r *checkers.Result) {
	n := g.node
	hello, read := q.successor(g)
	if read == nil || g.election && g.until != checkers.Endless && q.timeOf(g.until).Sub(g.at) < lateCallback || q.mayHaveBeenTold(g, hello) {
		return
	}
	r.FindWithCause(hello.Call, GrantIsLive, "its node is of a replaced session", outcome.Bug, []uint64{n.created, hello.Call, read.Call, g.evidence},
		"%s %s at %s, but its node %s belongs to session %s, which it had lost and replaced with %s at %s",
		who(r, g.client), g.verb(), g.at, n.path, n.session, hello.Session, hello.ReturnAt)
}

// successor returns the handshake of a session that began after that of a grant's node was last heard from, and a request
// about the node's directory that was answered in it before the grant. Both are nil if there is none.
func (q *queues) successor(g *grant) (hello, read *history.Op) {
	n := g.node
	first := map[wire.SessionID]*history.Op{}
	var newer []*history.Op
	for i := range q.Ops {
		switch op := &q.Ops[i]; {
		case op.Client != g.client || op.Kind != history.Wire || !isAnswered(op):
		case isHandshake(op) && op.Status == history.OK:
			first[op.Session] = cmp.Or(first[op.Session], op)
			if op.Session == n.session {
				newer, hello = nil, op
			}
		case op.Session != n.session && op.Return < g.from && (op.Path == n.path || op.Path == n.dir() && op.Path != "/"):
			newer = append(newer, op)
		}
	}
	for _, op := range newer {
		if opened := first[op.Session]; hello != nil && hello.Detail != nil && opened != nil && opened.ReturnAt > hello.Detail.HeardAt && opened.Call > hello.Call {
			return opened, op
		}
	}
	return nil, nil
}

func isAnswered(op *history.Op) bool { return op.Status == history.OK || op.Status == history.Fail }

// numbered matches the path of a sequential node.
var numbered = regexp.MustCompile(`\d{10}$`)

// mayHaveBeenTold reports whether the session of a grant's node delivered anything during the attempt that can have
// granted it. The reply to the create of a sequential node does not say whose turn it is.
func (q *queues) mayHaveBeenTold(g *grant, successor *history.Op) bool {
	from := max(g.start, g.node.created)
	if before := q.predecessor(g); before != nil {
		from = max(from, before.node.deleted)
	}
	reply := func(op history.Op) bool {
		return op.Kind == history.Wire && op.Session == g.node.session && op.Return > from && isAnswered(&op) &&
			!(isCreate(&op) && numbered.MatchString(string(op.Path))) && (!isHandshake(&op) || op.Status == history.OK)
	}
	event := func(f history.Fact) bool {
		return f.Kind == history.WatchFired && f.Client == g.client && from < f.Seq && f.Seq < successor.Return
	}
	return slices.ContainsFunc(q.Ops, reply) || slices.ContainsFunc(q.Facts, event)
}
