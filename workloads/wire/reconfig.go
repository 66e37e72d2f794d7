package wire

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Super is the user that may change the members of an ensemble, and SuperDigest how servers
// know it.
const (
	Super       = workloads.Super
	SuperDigest = "super:D/InIHSb7yEEbrWz8b9l71RjZJU="
)

// DrawReconfigs is Draw with changes of the members between, and looks at who they are. The
// last client is not above the ACLs, and is refused.
func DrawReconfigs(key rng.Key, client, clients, servers, count int, over time.Duration) []workloads.Op {
	ops := Draw(key, client, count, over)
	for _, op := range workloads.DrawReconfigs(key.Of("reconfig"), client, servers, 6, over) {
		look := op
		look.Do, look.Value = "send", ""
		look.Send = []workloads.Send{{Op: wire.OpGetData.String(), Path: "/zookeeper/config", Watch: true}}
		change := look
		change.Send = []workloads.Send{{Op: wire.OpReconfig.String(), Value: op.Value}}
		if key.Of("stale").Int(uint64(op.At)).Chance(1, 6) {
			change.Send[0].Value += " from 7"
		}
		ops = append(ops, look, change)
	}
	slices.SortStableFunc(ops, func(a, b workloads.Op) int { return cmp.Compare(a.At, b.At) })
	if client < clients {
		ops = slices.Insert(ops, 0, workloads.Op{Client: client, Do: "auth", Value: Super})
	}
	return ops
}
