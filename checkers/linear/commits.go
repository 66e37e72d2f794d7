package linear

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// transaction is what its sites have said, and what was decided.
type transaction struct {
	Can     set
	Decided string
}

// The decisions.
const (
	committed = "committed"
	aborted   = "aborted"
)

// Commit judges transactions: operations "commit" of a site that can, and "abort" of one that cannot. Value is how many
// sites there are, and Text is "committed" if that is what it was told. Each votes, and learns a decision: two effects.
// Anybody may decide to abort, because it waits no longer; to commit, only when all have voted for it.
func Commit() *Model {
	return New(commitRule, split(transaction{}, func(_ *checkers.Evidence, op *history.Op) (all []*Step[transaction]) {
		if op.Name != "commit" && op.Name != "abort" {
			return nil
		}
		if op.Name == "commit" {
			all = append(all, asked(op, "vote", func(t transaction) (transaction, bool) { // perhaps also of who has given up since
				return transaction{t.Can.with(int64(op.Client)), t.Decided}, true
			}))
		}
		if op.Status == history.OK {
			all = append(all, asked(op, "learn", func(t transaction) (transaction, bool) { return t.learn(op) }))
		}
		return all
	}))
}

func (t transaction) learn(op *history.Op) (transaction, bool) {
	decision := aborted
	if op.Text == committed {
		decision = committed
	}
	if t.Decided != "" {
		return t, t.Decided == decision
	}
	return transaction{t.Can, decision}, decision == aborted || t.Can.size() >= int(op.Value)
}
