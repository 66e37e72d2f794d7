package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Several judges locks that are held as one: their nodes, which the tokens name, must have been
// there at one moment.
func Several() checkers.Checker {
	return checkers.New(severalChecker, of(severalChecker), func(e *checkers.Evidence, r *checkers.Result) {
		nodes := map[int64]*checkers.Ephemeral{} // by token
		for _, n := range e.Ephemerals() {
			nodes[int64(n.Zxid)] = n
		}
		if len(nodes) == 0 {
			return // the evidence is of clients only
		}
		grants := map[grant]*moment{}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Acquire || op.Status != history.OK || len(op.Names()) == 0 {
				continue
			}
			r.Examined(1)
			id := grant{op.Client, op.ReturnAt}
			if grants[id] == nil {
				grants[id] = &moment{op, 0, checkers.Unended}
				r.Threat(ManyAtOnce, 1)
			}
			grants[id].narrow(r, op, nodes[op.Token])
		}
	})
}

// grant names several locks that were granted as one.
type grant struct {
	client int
	at     clock.Instant
}

// moment is while the nodes of a grant were there at one time: behind the change from, and until
// before the change to.
type moment struct {
	first    *history.Op
	from, to wire.Zxid
}

func (c *moment) narrow(r *checkers.Result, op *history.Op, n *checkers.Ephemeral) {
	if n != nil {
		c.from, c.to = max(c.from, n.Zxid), min(c.to, n.Ended)
	}
	if n == nil || c.from >= c.to {
		r.Find(AllRule, "never all of them", outcome.Bug, []uint64{c.first.Call, op.Call},
			"%[1]s acquired %[3]s at %[2]s, but never had a node in every lock at once: its node in %[4]s (token %[5]d) did not overlap with the others",
			checkers.ClientName(op.Client), op.ReturnAt, op.Text, op.Name, op.Token)
	}
}
