package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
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
	sorting.Stable(ops, func(a, b workloads.Op) int { return cmp.Compare(a.At, b.At) })
	if client < clients {
		ops = slices.Insert(ops, 0, workloads.Op{Client: client, Do: "auth", Value: Super})
	}
	return ops
}

// DrawChanges is DrawReconfigs for all clients, swarm-style. Some plans have hierarchical quorums, and some have changes
// that are written in unusual ways, or wrongly. In some, the changes of the first client come in pairs.
func DrawChanges(key rng.Key, clients, servers int, over time.Duration) (all []workloads.Op) {
	for client := 1; client <= clients; client++ {
		all = append(all, DrawReconfigs(key.Int(uint64(client)), client, clients, servers, rng.Pick(key.Of("count"), 4, 16), over)...)
	}
	if key.Of("pairs").Chance(1, 3) {
		all = withSecondChanges(key.Of("pairs"), all, servers)
	}
	for i, op := range all {
		if !isReconfig(op) {
			continue
		}
		switch k, change := key.Of("change").Int(uint64(i)), &op.Send[0].Value; {
		case key.Of("odd").Chance(1, 2) && (op.Client == clients || k.Of("odd").Chance(1, 4)): // the last client is told what else is wrong first
			*change = oddChange(k, servers)
		case key.Of("groups").Chance(1, 3) && k.Of("groups").Chance(3, 4):
			*change = groupedChange(k, servers)
		}
	}
	return all
}

func isReconfig(op workloads.Op) bool {
	return len(op.Send) > 0 && op.Send[0].Op == wire.OpReconfig.String()
}

// withSecondChanges follows each reconfig of the first client at once with one that adds a server, which is seldom refused.
func withSecondChanges(key rng.Key, ops []workloads.Op, servers int) (all []workloads.Op) {
	for i, op := range ops {
		all = append(all, op)
		if k := key.Int(uint64(i)); op.Client == 1 && isReconfig(op) {
			joins := fmt.Sprintf("+%d%s", k.Between(1, int64(servers)), rng.Pick(k.Of("role"), "", "", "o"))
			op.Send = []workloads.Send{{Op: wire.OpReconfig.String(), Value: joins}}
			all = append(all, op)
		}
	}
	return all
}

// groupedChange names most servers, in up to three groups, with weights from 0 to 3.
func groupedChange(key rng.Key, servers int) string {
	var words []string
	groups := make([][]string, 1+key.Of("count").Below(3))
	for id := 1; id <= servers; id++ {
		k := key.Int(uint64(id))
		role := rng.Pick(k.Of("role"), "", "", "", "", "", "o", "absent")
		if role == "absent" {
			continue
		}
		words = append(words, fmt.Sprint(id, role))
		if g := &groups[k.Of("group").Below(uint64(len(groups)))]; role == "" || k.Of("observer in a group").Chance(1, 2) {
			*g = append(*g, fmt.Sprint(id))
		}
		if k.Of("weighed").Chance(1, 2) {
			words = append(words, fmt.Sprintf("weight.%d=%d", id, k.Of("weight").Below(4)))
		}
	}
	for i, g := range groups {
		if len(g) > 0 {
			words = append(words, fmt.Sprintf("group.%d=%s", i+1, strings.Join(g, ":")))
		}
	}
	return "=" + strings.Join(words, " ")
}

// oddMembers are lines about the server #. The first four are valid, the fourth only in a whole configuration.
var oddMembers = []string{
	"server.#=server-#:2888:3888;2181", "server.#=server-#:2888:3888:OBSERVER;host:2181", "server.#=[fd00::#]:2888:3888:participant;[::1]:2181", "server.#=server-#:2888:3888",
	"server.#=server-#:2888;2181", "server.#=server-#:2888:3888:boss;2181", "server.#=server-#:2888:3888:observer:x;2181", "server.#=:2888:3888;2181", "server.#=[fd00:2888:3888;2181",
	"server.#=server-#:2888:65536;2181", "server.#=server-#:2888:3888;port", "server.#=server-#:2888:3888;:2181", "server.x=server-#:2888:3888;2181", "peer.#=server-#:2888:3888;2181",
	"server.#=server-1:2888:3889;2181", "server.#=server-#:2888:2888;2181",
}

// oddSettings are for a configuration of the servers 1 to 3. The first two are valid.
var oddSettings = []string{
	"group.1=1:2:3 group.1=2", "weight.1=5",
	"group.1=1:2", "group.1=1:2:3:9", "group.1=1:2:3 group.2=3", "group.0=1:2:3", "group.x=1:2:3", "group.1=1:2:x", "group.1=1:2:3 weight.1=-1", "group.1=1:2:3 weight.1=x",
	"group.1=1:2:3 weight.9=1", "group.1=1:2:3 weight.1=0 weight.2=0 weight.3=0", "tickTime=1", "2",
}

func oddChange(k rng.Key, servers int) string {
	line := strings.ReplaceAll(rng.Pick(k.Of("member"), oddMembers...), "#", fmt.Sprint(k.Of("id").Between(4, int64(servers))))
	settings := "=1 2 3 " + rng.Pick(k.Of("settings"), oddSettings...)
	return rng.Pick(k, "+"+line, "+"+line, "=1 2 3 "+line, settings, settings, rng.Pick(k.Of("other"), "-x", "--1", "=1o 2o", "="))
}
