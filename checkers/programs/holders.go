package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// checkExclusion judges the overlaps that checkers.Belief cannot: those of leaders, and those of lock holders that only their
// nodes show, or show to be bugs.
func checkExclusion(x *run, r *checkers.Result) {
	if x.HoldRules {
		r.Examined(len(x.Locks()))
	}
	r.Examined(len(x.Holds()) - len(x.Locks()))
	if len(x.Holds()) > 0 {
		r.Threat(declared.Contended, x.contendedNames())
	}
	broken := map[string]bool{} // the locks for which Belief reports a bug
	for _, o := range x.Overlaps() {
		if o, isDeclared := o.Declared(); isDeclared && !o.Second.Election {
			_, e := excuses.OfOverlap(x.Index, excuses.LockOverlap, o)
			broken[o.Second.Name] = broken[o.Second.Name] || e.Result == excuses.Bug
		}
	}
	for _, o := range x.Overlaps() {
		kind := excuses.NodeOverlap
		if o.Second.Election {
			kind = excuses.LeaderOverlap
		} else if !x.HoldRules || broken[o.Second.Name] {
			continue
		}
		first, e := excuses.OfOverlap(x.Index, kind, o)
		_, isDeclared := o.Declared()
		if shownByBelief := isDeclared && !first.Election && e.Result != excuses.Bug; !shownByBelief {
			show(r, x.overlap(first, o.Second, e.Shape), e)
		}
	}
}

// contendedNames counts the locks and elections that two processes wanted. A waiter shows that by a declaration, or else by a
// request to ZooKeeper. In another service, any process that declares nothing may be one.
func (x *run) contendedNames() (n int) {
	var seen []string
	for _, h := range x.Holds() {
		if slices.Contains(seen, h.Name) {
			continue
		}
		seen = append(seen, h.Name)
		site := x.SiteOf(h.Name)
		holds := func(o *held.Hold) bool { return o.Name == h.Name && o.Client != h.Client }
		waits := func(p *held.Process) bool {
			declares := len(x.Declared(p.Client)) > 0
			// One that declares something else may read the site only for that.
			competes := func(op *history.Op) bool { return site.Has(op.Path) && (!declares || held.IsCreate(op)) }
			switch {
			case p.Client == h.Client:
				return false
			case x.TakesPart(p.Client, h.Name):
				return true
			case !site.Known:
				return !declares
			}
			return slices.ContainsFunc(x.Requests(p.Client, 0, held.Endless), competes)
		}
		if slices.ContainsFunc(x.Holds(), holds) || slices.ContainsFunc(x.Processes, waits) {
			n++
		}
	}
	return n
}

func (x *run) overlap(first, second *held.Hold, shape string) contradiction {
	c, state := contradiction{rule: oneHolder, shape: shape}, "still held it"
	switch n := first.Node(); {
	case first.Until < second.From:
		c.shape += outcome.Finer + "before the holder's node was deleted"
		state, c.evidence = fmt.Sprintf("still had its node %s", n.Path), []uint64{n.Deleted}
	case n != nil && n.Deleted < second.From && slices.Contains(x.Deleters(n), first.Client):
		c.shape += outcome.Finer + "after deleting its own node"
		state, c.evidence = fmt.Sprintf("still held it, after deleting its node %s,", n.Path), []uint64{n.Deleted}
	}
	c.text = fmt.Sprintf("%s %s at %s, and %s when %s also got it at %s",
		who(x, first.Client), verb(first), first.At, state, who(x, second.Client), second.At)
	return c
}
