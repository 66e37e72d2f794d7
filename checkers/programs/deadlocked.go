package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A library that has deadlocked breaks nearly every rule, also in the processes that wait for its own. The findings about all
// other processes stand.

// keepUnaffected reports those findings of a check that are about no process which depends on a deadlocked one.
func (x *run) keepUnaffected(c outcome.Check, r *checkers.Result) {
	r.Examined(c.Examined)
	affected := x.GroupOf(excuses.Deadlocked(x.Index)...)
	for _, f := range c.Findings {
		cited := x.clientsAt(f.Evidence)
		if len(cited) > 0 && !slices.ContainsFunc(cited, func(client int) bool { return slices.Contains(affected, client) }) {
			shape := f.Signature[len(f.Rule+": "):]
			r.FindWithCause(f.Cause, f.Rule, shape, f.Class, f.Evidence, "%s", f.Message)
		}
	}
}

// clientsAt returns the guests whose operations or facts are at some positions.
func (x *run) clientsAt(positions []uint64) (clients []int) {
	add := func(client int, position uint64) {
		if client != probe && slices.Contains(positions, position) {
			clients = append(clients, client)
		}
	}
	for i := range x.Ops {
		add(x.Ops[i].Client, x.Ops[i].Call)
		add(x.Ops[i].Client, x.Ops[i].Return)
	}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind != history.Census {
			add(f.Client, f.Seq)
		}
	}
	return clients
}
