package silence

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// nest is the steps of one incarnation at one lock, from an acquire until it has released the lock as often as it acquired it.
type nest struct {
	steps []*history.Op
	depth int
}

// nestedOverlaps returns the holders that got a lock between an inner and an outer release of another process. To the rules of
// locks a second acquire only declares the hold again, and the first release ends it.
func nestedOverlaps(x *held.Index) (all []Suspect) {
	for _, n := range nestsOf(x) {
		outer, last := x.HoldOf(n.steps[0]), n.steps[len(n.steps)-1]
		for i, inner := range n.steps[:len(n.steps)-1] {
			if inner.Kind != history.Release || outer.Permits() > 1 {
				continue
			}
			intrudes := func(h *held.Hold) bool {
				return outer.Rivals(h) && inner.Call < h.From && h.From < takesEffect(n.steps[i+1])
			}
			rival := held.First(x.Locks(), intrudes)
			if rival == nil || mayBeDeposed(x, outer, rival) {
				continue
			}
			shape := "overlap" + outcome.Finer + "after an inner release"
			s := newSuspect("one-holder", shape, outer.Client, outer.Evidence, inner.Call, rival.Evidence, last.Call)
			s.Kind, s.Innocent = recorded.Safety, "declaring a hold and its release twice"
			s.Message = fmt.Sprintf("%s got %s at %s, while %s had acquired it more often than released it: its inner release was at %s, and its last at %s",
				x.HostName(rival.Client), outer.Name, rival.At, x.HostName(outer.Client), inner.CallAt, last.CallAt)
			all = append(all, s)
		}
	}
	return all
}

func takesEffect(step *history.Op) uint64 {
	if step.Kind == history.Acquire {
		return step.Return
	}
	return step.Call
}

// nestsOf returns those with several acquires. A program that declares its hold again releases only once, so it completes none.
func nestsOf(x *held.Index) (all []nest) {
	type claim struct {
		client int
		lock   string
	}
	open := map[claim]nest{}
	for i := range x.Ops {
		op := &x.Ops[i]
		isGrant := op.Kind == history.Acquire && op.Status == history.OK
		if !isGrant && op.Kind != history.Release {
			continue
		}
		c := claim{op.Client, op.Name}
		n := open[c]
		if n.depth > 0 && (isGrant && op.Token != n.steps[0].Token || x.Died.Between(op.Client, n.steps[0].Return, takesEffect(op))) {
			n = nest{}
		}
		n.steps = append(n.steps, op)
		if isGrant {
			n.depth++
		} else {
			n.depth--
		}
		if n.depth == 0 && len(n.steps) > 2 {
			all = append(all, n)
		}
		open[c] = n
		if n.depth <= 0 {
			delete(open, c)
		}
	}
	return all
}

// mayBeDeposed reports whether anything but its own release may have cost a holder the lock before a rival got it.
// Where leases are not seen, any fault may have.
func mayBeDeposed(x *held.Index, h, rival *held.Hold) bool {
	hidesLoss := func(f held.Fault) bool {
		return f.On.Seq < rival.From && (!x.ZooKeeper || x.OnLeases() || f.Is("redeploy", "restore"))
	}
	lostSession := len(x.Closings(h.Client, h.Start, rival.From))+len(x.Closings(rival.Client, rival.Start, rival.From)) > 0
	return lostSession || rival.At >= x.StoppedAt() || slices.ContainsFunc(x.Faults(), hidesLoss)
}
