package programs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// checkGrants finds a lock or leadership that was acquired on a session or lease that had already ended.
//
// That the session ended before the declaration proves nothing: a correct program may be paused between the reply that grants the
// lock and its declaration. So each finding needs proof that no reply of the live session can have granted the lock.
func checkGrants(x *run, r *checkers.Result) {
	handshakes := x.acceptedHandshakes()
	for _, g := range x.Holds() {
		if g.Node() == nil {
			x.checkQueuedKey(g, r)
			continue
		}
		r.Examined(1)
		if g.Node().Removal == held.WithSession && g.Node().Deleted < g.From {
			r.Threat(lostWhileWaiting, 1)
		}
		if mayBeDead(g, handshakes) && !x.HasOtherNode(g) && !x.checkTurn(g, r) && !x.checkLateRead(g, r) {
			x.checkReplaced(g, r)
		}
	}
	checkExclusion(x, r)
	if x.HoldRules {
		x.checkOverstays(false, r)
	}
}

func (x *run) acceptedHandshakes() (all []*history.Op) {
	for i := range x.Ops {
		if op := &x.Ops[i]; held.IsHandshake(op) && op.Status == history.OK {
			all = append(all, op)
		}
	}
	return all
}

// mayBeDead reports whether a grant's node was gone, or its client had begun another session. Each proof needs one of the
// two and reads the whole history, which after a wait of minutes has thousands of grants.
func mayBeDead(g *held.Hold, handshakes []*history.Op) bool {
	n := g.Node()
	return n.Deleted <= g.From || slices.ContainsFunc(handshakes, func(op *history.Op) bool {
		return op.Client == g.Client && op.Session != n.Session && n.Opened < op.Call && op.Call < g.From
	})
}

// predecessor returns the grant of another client whose node was in front of that of g for longest, or nil.
func (x *run) predecessor(g *held.Hold) (before *held.Hold) {
	for _, o := range x.Holds() {
		rivals := o.Client != g.Client && o.Name == g.Name && o.Election == g.Election && o.Node() != nil && o.Node().Dir() == g.Node().Dir()
		excludes := g.Permits() <= 1 && !(g.Shared && o.Shared)
		if rivals && excludes && o.Node().Born < g.Node().Born && o.Node().Ended > g.Node().Born && (before == nil || o.Node().Ended > before.Node().Ended) {
			before = o
		}
	}
	return before
}

// checkTurn reports a grant whose node was behind that of another holder for as long as it existed.
func (x *run) checkTurn(g *held.Hold, r *checkers.Result) (found bool) {
	n := g.Node()
	if n.Created < g.Start || n.Deleted > g.From || n.Removal == held.ByRequest {
		return false
	}
	before := x.predecessor(g)
	if before == nil || before.Node().Ended <= n.Ended {
		return false
	}
	r.FindWithCause(n.Deleted, GrantIsLive, "its node was gone before its turn", outcome.Bug, []uint64{n.Created, n.Deleted, before.Evidence, g.Evidence},
		"%s %s at %s, but its node %s had been deleted with its session or lease at %s, while it was still waiting behind %s",
		who(r, g.Client), verb(g), g.At, n.Path, x.TimeOf(n.Deleted), who(r, before.Client))
	return true
}

// checkLateRead reports a grant whose node did come first, but whose client learned that only from a read of a state in
// which the node was gone. Revisions decide, because a service may report a request some time after it has served it.
func (x *run) checkLateRead(g *held.Hold, r *checkers.Result) (found bool) {
	n := g.Node()
	if n.Created < g.Start || n.Deleted > g.From || n.Removal != held.WithSession || n.EndRevision == 0 {
		return false
	}
	before := x.predecessor(g)
	if before == nil || before.Node().EndRevision == 0 {
		return false
	}
	var late *history.Fact
	for i := range x.Facts {
		switch f := &x.Facts[i]; {
		case !isReply(f) || f.Client != g.Client || f.Seq < g.Start || f.Seq > g.From || f.Service.Revision < before.Node().EndRevision:
		case f.Service.Revision < n.EndRevision:
			return false // this reply may have granted it
		case held.Within(f.Path, n.Dir()):
			late = f
		}
	}
	if late == nil {
		return false
	}
	r.FindWithCause(n.Deleted, GrantIsLive, "its node was gone when it saw its turn", outcome.Bug, []uint64{n.Created, n.Deleted, late.Seq, g.Evidence},
		"%s %s at %s, after a read of revision %d, but its node %s had been deleted with its lease in revision %d, at %s",
		who(r, g.Client), verb(g), g.At, late.Service.Revision, n.Path, n.EndRevision, x.TimeOf(n.Deleted))
	return true
}

// isReply reports whether a fact is a request whose reply shows a state of the service. That of a new watch does not.
func isReply(f *history.Fact) bool {
	return f.Kind == history.ServiceActed && f.Service != nil && f.Service.Kind == history.RequestServed && f.Service.Name != "Watch"
}

func verb(g *held.Hold) string {
	if g.Election {
		return "became the leader of " + g.Name
	}
	return "acquired " + g.Name
}

// checkReplaced reports a grant that a ZooKeeper client derived, in a new session, from the node of a session that it had lost.
// If the path was created again before the attempt, the attempt was about that other node.
func (x *run) checkReplaced(g *held.Hold, r *checkers.Result) {
	n := g.Node()
	hello, read := x.successor(g)
	if read == nil || x.RecreatedBefore(n, g.Start) || x.mayHaveBeenTold(g, hello) {
		return
	}
	x.decide(r, contradiction{
		Case: excuses.Case{Kind: excuses.DeadGrant, Client: g.Client, Hold: g},
		rule: GrantIsLive, shape: "its node is of a replaced session", cause: hello.Call, evidence: []uint64{n.Created, hello.Call, read.Call, g.Evidence},
		text: fmt.Sprintf("%s %s at %s, but its node %s belongs to session %s, which it had lost and replaced with %s at %s",
			who(r, g.Client), verb(g), g.At, n.Path, n.Session, hello.Session, hello.ReturnAt),
	})
}

// successor returns the handshake of a session that began after that of a grant's node was last heard from, and a request
// about the node's directory that was answered in it before the grant. Both are nil if there is none.
func (x *run) successor(g *held.Hold) (hello, read *history.Op) {
	n := g.Node()
	first := map[wire.SessionID]*history.Op{}
	var newer []*history.Op
	for i := range x.Ops {
		switch op := &x.Ops[i]; {
		case op.Client != g.Client || op.Kind != history.Wire || !held.IsAnswered(op):
		case held.IsHandshake(op) && op.Status == history.OK:
			first[op.Session] = cmp.Or(first[op.Session], op)
			if op.Session == n.Session {
				newer, hello = nil, op
			}
		case op.Session != n.Session && op.Return < g.From && (op.Path == n.Path || op.Path == n.Dir() && op.Path != "/"):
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

// mayHaveBeenTold reports whether the session of a grant's node delivered anything during the attempt that can have
// granted it. The reply to the create of a sequential node does not say whose turn it is.
func (x *run) mayHaveBeenTold(g *held.Hold, successor *history.Op) bool {
	from := max(g.Start, g.Node().Created)
	if before := x.predecessor(g); before != nil {
		from = max(from, before.Node().Deleted)
	}
	reply := func(op history.Op) bool {
		return op.Kind == history.Wire && op.Session == g.Node().Session && op.Return > from && held.IsAnswered(&op) &&
			!(held.IsCreate(&op) && held.IsSequential(op.Path)) && (!held.IsHandshake(&op) || op.Status == history.OK)
	}
	event := func(f history.Fact) bool {
		return f.Kind == history.WatchFired && f.Client == g.Client && from < f.Seq && f.Seq < successor.Return
	}
	return slices.ContainsFunc(x.Ops, reply) || slices.ContainsFunc(x.Facts, event)
}
