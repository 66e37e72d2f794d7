package checkers

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// Calls judges what a client says of its writes: that one which succeeded has taken effect,
// and that one which failed has not, unless its outcome is unknown. What has taken effect is
// known from the servers, who say with each transaction whose request it was.
func Calls() Checker {
	return builtIn(callsChecker, func(e *Evidence, r *Result) {
		ids := requests.NewIndex(e.Log)
		effects := effectsOf(e.Facts, ids)
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind == history.Call && writes[op.Name] && op.Return != 0 {
				judgeCall(r, op, effects[ids.Of(op)])
			}
		}
	})
}

// writes are the methods that change something.
var writes = map[string]bool{"create": true, "delete": true, "set": true, "setacl": true, "multi": true, "reconfig": true}

// effectsOf returns the first report of each transaction that a client asked for and that was
// no error.
func effectsOf(facts []history.Fact, ids *requests.Index) map[requests.ID]*history.Fact {
	effects := map[requests.ID]*history.Fact{}
	for i := range facts {
		f := &facts[i]
		if f.Kind != history.Applied || f.Code != wire.OK {
			continue
		}
		if id := ids.Behind(f); id != (requests.ID{}) && effects[id] == nil {
			effects[id] = f
		}
	}
	return effects
}

// refusedMulti reports whether a call is a multi of which one operation was refused. It is a
// transaction all the same, with the zxid of the answer, and the servers do not say of one that
// it did nothing: the checker of replies judges that.
func refusedMulti(op *history.Op, effect *history.Fact) bool {
	return op.Name == "multi" && op.Status == history.Fail && op.Code != wire.OK && op.Tries == 1 && effect.Zxid == op.Zxid
}

func judgeCall(r *Result, op *history.Op, effect *history.Fact) {
	r.Examined(1)
	switch {
	case op.Status == history.Unknown:
		r.Threat(outcomeUnknown, 1)
	case op.Status == history.OK && effect == nil:
		r.Find(definiteOutcome, "succeeded without effect", outcome.Bug, []uint64{op.Call},
			"%s got a success at %s for its %s of %q, but no server applied a transaction for it", ClientName(op.Client), When(op), op.Name, op.Path)
	case op.Status == history.OK && effect.Zxid != op.Zxid:
		r.Find(definiteOutcome, "another transaction", outcome.Bug, []uint64{op.Call, effect.Seq},
			"%s got a reply at %s that gave its %s of %q the zxid %s, but the servers applied it as %s", ClientName(op.Client), When(op), op.Name, op.Path, op.Zxid, effect.Zxid)
	case op.Status == history.Fail && effect != nil && !refusedMulti(op, effect):
		r.Find(definiteOutcome, "failed with effect", outcome.Bug, []uint64{op.Call, effect.Seq},
			"%s got a definite failure at %s for its %s of %q (%s), but the servers applied it as %s", ClientName(op.Client), When(op), op.Name, op.Path, op.Error, effect.Zxid)
	}
}
