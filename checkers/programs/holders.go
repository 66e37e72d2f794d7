package programs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// checkExclusion applies the mutual exclusion of checkers.Belief to what that cannot see: leaders, and overlaps of lock holders
// that only their nodes show to be bugs. An overlap that a lost session explains is left to Belief, and to checkOverstays.
func checkExclusion(x *run, r *checkers.Result) {
	var declared []*excuses.Hold
	for _, h := range x.Locks() {
		declared = append(declared, &excuses.Hold{Acquire: h.Acquire, Until: h.Until})
	}
	reported := map[string]bool{}
	for _, o := range excuses.NewIndex(x.Log, (&checkers.Evidence{Log: x.Log}).Lost, declared).Overlaps() {
		if o.Class == outcome.Bug {
			reported[o.First.Acquire.Name] = true
		}
	}
	var locks, leaders []*held.Hold
	for _, g := range x.Holds() {
		switch {
		case g.At >= x.StoppedAt(): // a program that is told to stop may close its session without a declaration
		case g.Election:
			leaders = append(leaders, g)
		case !reported[g.Name]:
			locks = append(locks, g)
		}
	}
	r.Examined(len(locks) + len(leaders))
	x.exclude(locks, r)
	x.exclude(leaders, r)
}

func (x *run) exclude(grants []*held.Hold, r *checkers.Result) {
	holds, grantOf := make([]*excuses.Hold, len(grants)), map[*excuses.Hold]*held.Hold{}
	for i, g := range grants {
		holds[i] = x.asHold(g)
		grantOf[holds[i]] = g
	}
	for _, o := range excuses.NewIndex(x.Log, (&checkers.Evidence{Log: x.Log}).Lost, holds).Overlaps() {
		first, second := grantOf[o.First], grantOf[o.Second]
		closed := x.outstaysClose(first, second)
		if o.Class != outcome.Bug && !closed || first.Client == second.Client || x.cannotKnow(first, second) || x.cannotKnow(second, second) {
			continue
		}
		shape, state, proof := o.Shape, "still held it", []uint64{first.Evidence, second.Evidence}
		switch n := first.Node(); {
		case closed:
			shape, proof = "overlap after closing its own session", append(proof, n.Deleted)
		case first.Until < second.From:
			shape += outcome.Finer + "before the holder's node was deleted"
			state, proof = fmt.Sprintf("still had its node %s", n.Path), append(proof, n.Deleted)
		case n != nil && n.Deleted < second.From && slices.Contains(x.Deleters(n), first.Client):
			shape += outcome.Finer + "after deleting its own node"
			state, proof = fmt.Sprintf("still held it, after deleting its node %s,", n.Path), append(proof, n.Deleted)
		}
		r.Find(oneHolder, shape, outcome.Bug, proof, "%s %s at %s, and %s when %s also got it at %s%s",
			who(r, first.Client), verb(first), first.At, state, who(r, second.Client), second.At, o.Detail)
	}
}

// outstaysClose reports whether a holder closed the session of its node, and then went on beside the next. A program may
// end its hold right after the close, as by returning.
func (x *run) outstaysClose(g, next *held.Hold) bool {
	n, end := g.Node(), g.EndAt
	if n == nil || n.Removal != held.WithSession || n.Deleted > next.From || end <= next.At || x.wasHindered(g, g.From, g.Until) {
		return false
	}
	return slices.ContainsFunc(x.Requests(g.Client, g.From, n.Deleted), func(op *history.Op) bool {
		return held.IsClose(op) && op.Session == n.Session && op.Status == history.OK && end > op.ReturnAt.Add(held.Prompt)
	})
}

// asHold describes a grant for package held, with what its node adds to the declarations.
func (x *run) asHold(g *held.Hold) *excuses.Hold {
	acquire := history.Op{Client: g.Client, Kind: history.Acquire, Name: g.Name, Status: history.OK, Return: g.From, ReturnAt: g.At}
	if g.Acquire != nil {
		acquire.Token, acquire.Text = g.Acquire.Token, g.Acquire.Text
	}
	acquire.Call = x.atRiskFrom(g)
	if x.lastsUntilDeleted(g) {
		return &excuses.Hold{Acquire: &acquire, Until: g.Node().Deleted}
	}
	return &excuses.Hold{Acquire: &acquire, Until: g.Until}
}

// atRiskFrom returns the position from which the end of a session or lease of its client may have ended a grant.
// A session that was lost before the one of its node began excuses nothing, unless the declaration may have been late.
func (x *run) atRiskFrom(g *held.Hold) uint64 {
	if g.Node() == nil {
		return 0
	}
	late := g.Election && g.EndAt.Sub(g.At) < held.LateCallback || g.IsOneOfSeveral()
	if late || !x.ZooKeeper || x.HasOtherNode(g) || x.wasHindered(g, g.Start, g.From) {
		return min(g.Start, g.Node().Opened)
	}
	return g.Node().Opened
}

// lastsUntilDeleted reports whether a hold took no time, and the next thing that its client did was to delete its node. Two such
// holds never overlap as declared. But until that deletion nothing can have told another client that its turn has come.
func (x *run) lastsUntilDeleted(g *held.Hold) bool {
	n := g.Node()
	takesTime := g.Until == checkers.Endless || g.EndAt.Sub(g.At) > held.NoTime
	if n == nil || takesTime || n.Removal != held.ByRequest || n.Created < g.Start || n.Deleted < g.Until {
		return false
	}
	var deletion *history.Op
	for _, op := range x.Requests(g.Client, g.From, n.Deleted) {
		switch {
		case held.IsDelete(op) && op.Path == n.Path:
			deletion = cmp.Or(deletion, op)
		case !held.IsRead(op) && !held.IsHandshake(op):
			return false
		}
	}
	// A deletion that was acknowledged before it was reported, as by Apache's servers, has no reliable position.
	return deletion != nil && deletion.Status == history.OK && deletion.Return > n.Deleted
}

// cannotKnow reports whether a holder may have been deposed without warning, by the time of a later grant, although its
// session lives: a client that is no contender deleted its node, or it has no node and a fault may have ended its time.
func (x *run) cannotKnow(g, later *held.Hold) bool {
	n := g.Node()
	if n == nil {
		unknownLease := !x.ZooKeeper && LongestLease(x.Log) == 0 && len(x.Faults()) > 0 && x.Faults()[0].On.Seq < later.From
		return unknownLease || x.wasHindered(g, g.Start, later.From)
	}
	if n.Deleted > later.From {
		return false
	}
	if n.Removal != held.ByRequest {
		return !x.ZooKeeper
	}
	deleters := x.Deleters(n)
	return !slices.ContainsFunc(x.Holds(), func(o *held.Hold) bool { return o.Name == g.Name && slices.Contains(deleters, o.Client) })
}
