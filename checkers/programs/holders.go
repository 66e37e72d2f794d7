package programs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// instant is the longest hold that counts as taking no time. A real process needs some between two lines.
const instant = 100 * time.Microsecond

// checkExclusion applies the mutual exclusion of checkers.Belief to what that cannot see: leaders, and overlaps of lock holders
// that only their nodes show to be bugs. An overlap that a lost session explains is left to Belief, and to checkOverstays.
func checkExclusion(q *queues, r *checkers.Result) {
	var declared []*held.Hold
	for _, h := range q.Holds() {
		declared = append(declared, (*held.Hold)(h))
	}
	reported := map[string]bool{}
	for _, o := range held.NewIndex(q.Log, q.Lost, declared).Overlaps() {
		if o.Class == outcome.Bug {
			reported[o.First.Acquire.Name] = true
		}
	}
	var locks, leaders []*grant
	for _, g := range q.grants {
		switch {
		case g.at >= q.stoppedAt(): // a program that is told to stop may close its session without a declaration
		case g.election:
			leaders = append(leaders, g)
		case !reported[g.name]:
			locks = append(locks, g)
		}
	}
	r.Examined(len(locks) + len(leaders))
	q.exclude(locks, r)
	q.exclude(leaders, r)
}

func (q *queues) exclude(grants []*grant, r *checkers.Result) {
	holds, grantOf := make([]*held.Hold, len(grants)), map[*held.Hold]*grant{}
	for i, g := range grants {
		holds[i] = q.asHold(g)
		grantOf[holds[i]] = g
	}
	for _, o := range held.NewIndex(q.Log, q.Lost, holds).Overlaps() {
		first, second := grantOf[o.First], grantOf[o.Second]
		closed := q.outstaysClose(first, second)
		if o.Class != outcome.Bug && !closed || first.client == second.client || q.cannotKnow(first, second) || q.cannotKnow(second, second) {
			continue
		}
		shape, state, proof := o.Shape, "still held it", []uint64{first.evidence, second.evidence}
		switch n := first.node; {
		case closed:
			shape, proof = "overlap after closing its own session", append(proof, n.deleted)
		case first.until < second.from:
			shape += outcome.Finer + "before the holder's node was deleted"
			state, proof = fmt.Sprintf("still had its node %s", n.path), append(proof, n.deleted)
		case n != nil && n.deleted < second.from && slices.Contains(q.deleters(n), first.client):
			shape += outcome.Finer + "after deleting its own node"
			state, proof = fmt.Sprintf("still held it, after deleting its node %s,", n.path), append(proof, n.deleted)
		}
		r.Find(oneHolder, shape, outcome.Bug, proof, "%s %s at %s, and %s when %s also got it at %s%s",
			who(r, first.client), first.verb(), first.at, state, who(r, second.client), second.at, o.Detail)
	}
}

// outstaysClose reports whether a holder closed the session of its node, and then went on beside the next. A program may
// end its hold right after the close, as by returning.
func (q *queues) outstaysClose(g, next *grant) bool {
	n, end := g.node, q.endOf(g)
	if n == nil || n.removal != withSession || n.deleted > next.from || end <= next.at || q.wasHindered(g, g.from, g.until) {
		return false
	}
	return slices.ContainsFunc(q.requestsBetween(g.client, g.from, n.deleted), func(op *history.Op) bool {
		return isClose(op) && op.Session == n.session && op.Status == history.OK && end > op.ReturnAt.Add(reactionBesideRival)
	})
}

// asHold describes a grant for package held, with what its node adds to the declarations.
func (q *queues) asHold(g *grant) *held.Hold {
	acquire := history.Op{Client: g.client, Kind: history.Acquire, Name: g.name, Status: history.OK, Return: g.from, ReturnAt: g.at}
	if g.acquire != nil {
		acquire.Token, acquire.Text = g.acquire.Token, g.acquire.Text
	}
	acquire.Call = q.atRiskFrom(g)
	if q.lastsUntilDeleted(g) {
		return &held.Hold{Acquire: &acquire, Until: g.node.deleted}
	}
	return &held.Hold{Acquire: &acquire, Until: g.until}
}

// atRiskFrom returns the position from which the end of a session or lease of its client may have ended a grant.
// A session that was lost before the one of its node began excuses nothing, unless the declaration may have been late.
func (q *queues) atRiskFrom(g *grant) uint64 {
	if g.node == nil {
		return 0
	}
	late := g.election && q.endOf(g).Sub(g.at) < lateCallback || g.isOneOfSeveral()
	if late || !q.hasSessions() || q.hasOtherNode(g) || q.wasHindered(g, g.start, g.from) {
		return min(g.start, g.node.opened)
	}
	return g.node.opened
}

// lastsUntilDeleted reports whether a hold took no time, and the next thing that its client did was to delete its node. Two such
// holds never overlap as declared. But until that deletion nothing can have told another client that its turn has come.
func (q *queues) lastsUntilDeleted(g *grant) bool {
	n := g.node
	takesTime := g.until == checkers.Endless || q.endOf(g).Sub(g.at) > instant
	if n == nil || takesTime || n.removal != byRequest || n.created < g.start || n.deleted < g.until {
		return false
	}
	var deletion *history.Op
	for _, op := range q.requestsBetween(g.client, g.from, n.deleted) {
		switch {
		case isDelete(op) && op.Path == n.path:
			deletion = cmp.Or(deletion, op)
		case !isRead(op) && !isHandshake(op):
			return false
		}
	}
	// A deletion that was acknowledged before it was reported, as by Apache's servers, has no reliable position.
	return deletion != nil && deletion.Status == history.OK && deletion.Return > n.deleted
}

// cannotKnow reports whether a holder may have been deposed without warning, by the time of a later grant, although its
// session lives: a client that is no contender deleted its node, or it has no node and a fault may have ended its time.
func (q *queues) cannotKnow(g, later *grant) bool {
	n := g.node
	if n == nil {
		unknownLease := !q.hasSessions() && LongestLease(q.Log) == 0 && len(q.faults) > 0 && q.faults[0].On.Seq < later.from
		return unknownLease || q.wasHindered(g, g.start, later.from)
	}
	if n.deleted > later.from {
		return false
	}
	if n.removal != byRequest {
		return !q.hasSessions()
	}
	deleters := q.deleters(n)
	return !slices.ContainsFunc(q.grants, func(o *grant) bool { return o.name == g.name && slices.Contains(deleters, o.client) })
}

// deleters returns the clients whose requests may have deleted a node.
func (q *queues) deleters(n *ephemeral) (clients []int) {
	if n.removal != byRequest {
		return nil
	}
	if !q.hasSessions() {
		return []int{n.deletedBy}
	}
	for i := range q.Ops {
		op := &q.Ops[i]
		deletes := isDelete(op) && op.Path == n.path || op.Name == wire.OpMulti.String()
		if op.Kind == history.Wire && deletes && op.Status != history.Fail && op.Call < n.deleted && checkers.End(op) > n.created {
			clients = append(clients, op.Client)
		}
	}
	return clients
}
