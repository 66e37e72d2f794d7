package drill

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Intrude is the verb of a third party that deletes the ephemeral nodes of a recipe, as an operator might. Its value says
// which: see intrusions. Every program of this package carries it out.
const Intrude = opname.Intrude

// The values of Intrude: the oldest node, the one after it, the newest, all with their directory, and that with a new
// directory in its place.
var intrusions = []string{"oldest", "second", "newest", "all", "recreate"}

// Intruded returns the program with the verb Intrude.
func Intruded(p *workloads.Program) *workloads.Program {
	return &workloads.Program{Verbs: append(slices.Clip(p.Verbs), Intrude), Run: p.Run, Validate: func(op workloads.Op) error {
		switch {
		case op.Do == Intrude && !slices.Contains(intrusions, op.Value):
			return fmt.Errorf("%s: value is %q; it must be one of %s", op.Do, op.Value, strings.Join(intrusions, ", "))
		case op.Do == Intrude, p.Validate == nil:
			return nil
		}
		return p.Validate(op)
	}}
}

func (u *user) intrude(op workloads.Op) {
	u.renewed()
	u.did(history.Op{Kind: history.Recipe, Name: "intrude", Path: op.Path, Text: op.Value}, 0, func(ctx context.Context, _ *history.Op) error {
		nodes := u.ephemerals(ctx, op.Path)
		sorting.Func(nodes, func(a, b found) int { return cmp.Compare(a.created, b.created) })
		switch n := len(nodes); op.Value {
		case "oldest":
			nodes = nodes[:min(n, 1)]
		case "second":
			nodes = nodes[min(n, 1):min(n, 2)]
		case "newest":
			nodes = nodes[max(n-1, 0):]
		default:
			if op.Path != "/" {
				nodes = append(nodes, found{path: op.Path})
			}
		}
		for _, n := range nodes {
			direct(u.c).Delete(ctx, n.path, client.AnyVersion) // it may be gone, or have children again
		}
		if op.Value == "recreate" && op.Path != "/" {
			direct(u.c).Create(ctx, op.Path, nil, client.Container)
		}
		return nil
	})
}

// found is an ephemeral node.
type found struct {
	path    client.Path
	created client.Zxid
}

// ephemerals returns those at or below a path, as far as they can be read.
func (u *user) ephemerals(ctx context.Context, path client.Path) (all []found) {
	names, stat, _ := direct(u.c).Children(ctx, path)
	if stat.EphemeralOwner != 0 {
		return []found{{path, stat.Czxid}}
	}
	for _, name := range sorting.Sorted(slices.Values(names)) {
		all = append(all, u.ephemerals(ctx, client.Path(strings.TrimSuffix(string(path), "/")+"/"+name))...)
	}
	return all
}
