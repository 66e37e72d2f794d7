package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// A library that has deadlocked breaks nearly every rule, also in the processes that wait for its own. The findings about all
// other processes stand.

// keepUnaffected reports those findings of a check that are about no process which depends on a deadlocked one.
func (x *run) keepUnaffected(c outcome.Check, r *checkers.Result) {
	affected := x.connectedTo(excuses.Deadlocked(x.Index))
	for _, f := range c.Findings {
		cited := x.clientsAt(f.Evidence)
		if len(cited) > 0 && !slices.ContainsFunc(cited, func(client int) bool { return slices.Contains(affected, client) }) {
			shape := f.Signature[len(f.Rule+": "):]
			r.FindWithCause(f.Cause, f.Rule, shape, f.Class, f.Evidence, "%s", f.Message)
		}
	}
}

// connectedTo returns some processes and all that share a declared name or a node with them, directly or through others.
func (x *run) connectedTo(clients []int) []int {
	for i := 0; i < len(clients); i++ {
		for _, p := range x.Processes {
			if !slices.Contains(clients, p.Client) && x.share(clients[i], p.Client) {
				clients = append(clients, p.Client)
			}
		}
	}
	return clients
}

func (x *run) share(a, b int) bool {
	ofA, ofB := x.subjectsOf(a), x.subjectsOf(b)
	if len(ofA) == 0 || len(ofB) == 0 { // nothing shows what it is about
		return true
	}
	return slices.ContainsFunc(ofA, func(p wire.Path) bool {
		return slices.ContainsFunc(ofB, func(q wire.Path) bool { return held.Within(p, q) || held.Within(q, p) })
	})
}

// subjectsOf returns the names that a process has declared, and the paths of its requests.
func (x *run) subjectsOf(client int) []wire.Path {
	all := slices.Clone(x.Declared(client))
	for _, op := range x.Requests(client, 0, held.Endless) {
		if op.Path != "" && op.Path != "/" && !held.Within(op.Path, builtIn) {
			all = append(all, op.Path)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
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
