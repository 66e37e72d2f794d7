package wire

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Draw draws count operations for one client, spread over a time. They meet on few paths.
func Draw(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		at := int64(over) * int64(i) / int64(count)
		ops[i] = workloads.Op{Client: client, At: clock.Span(at / 1e6 * 1e6), Do: "send"}
		switch n := k.Of("do").Below(40); n {
		case 0:
			ops[i].Do, ops[i].Value = "auth", rng.Pick(k.Of("user"), workloads.Alice, workloads.Bob)
		case 1, 2, 3:
			ops[i].Do = "move"
		case 4:
			ops[i].Do = "close"
		case 5:
			ops[i].Do = "forget"
		default:
			for b := range burst(k) {
				ops[i].Send = append(ops[i].Send, request(k.Of("send").Int(b), fmt.Sprintf("%d.%d.%d", client, i, b)))
			}
			if k.Of("resend").Chance(1, 20) {
				ops[i].Do = "resend"
			}
		}
	}
	return ops
}

// DrawEdges draws what Draw does, and lets every other close have requests behind it.
func DrawEdges(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := Draw(key, client, count, over)
	for i := range ops {
		k := key.Int(uint64(i)).Of("behind")
		if ops[i].Do != "close" || !k.Chance(1, 2) {
			continue
		}
		for b := range burst(k) {
			s := request(k.Of("send").Int(b), fmt.Sprintf("%d.%d.%d", client, i, b))
			if k.Of("ephemeral").Int(b).Chance(1, 2) {
				s = workloads.Send{Op: "create", Path: rng.Pick(k.Of("path").Int(b), paths...), Value: s.Value, Flags: wire.FlagEphemeral}
			}
			ops[i].Send = append(ops[i].Send, s)
		}
	}
	return ops
}

// DrawRestless draws what Draw does, for a client that is never long at one server, or with one
// session: a third of its operations are about those, and a third own something, or sync and read.
func DrawRestless(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := Draw(key, client, count, over)
	for i := range ops {
		k, op := key.Int(uint64(i)).Of("restless"), workloads.Op{Client: client, At: ops[i].At, Do: "send"}
		path := rng.Pick(k.Of("path"), wire.Path("/a"), "/b", "/e")
		switch k.Below(6) {
		case 0, 1:
			op.Do = rng.Pick(k.Of("do"), "move", "move", "move", "move", "close", "forget", "guess")
		case 2:
			op.Send = []workloads.Send{{Op: "create", Path: path, Flags: wire.FlagEphemeral}}
		case 3:
			op.Send = []workloads.Send{{Op: "sync", Path: path}, {Op: "exists", Path: path, Watch: true}}
		default:
			continue
		}
		ops[i] = op
	}
	return ops
}

// DrawHerd draws rounds in which all clients but the first watch one node in every way, at one
// instant, and the first changes it, its children, or both.
func DrawHerd(key rng.Key, client, rounds int, over time.Duration) []workloads.Op {
	ops := make([]workloads.Op, rounds)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{Client: client, At: clock.Span((over * time.Duration(i) / time.Duration(rounds)).Truncate(time.Millisecond)), Do: "send"}
		if client > 1 {
			ops[i].Send = []workloads.Send{{Op: "exists", Path: "/a", Watch: true}, {Op: "getChildren", Path: "/a", Watch: true}, part(k, "addWatch", "")}
			continue
		}
		ops[i].Send = []workloads.Send{{Op: "create", Path: "/a"}}
		for b := range burst(k) {
			ops[i].Send = append(ops[i].Send, rng.Pick(k.Of("change").Int(b),
				workloads.Send{Op: "setData", Path: "/a", Value: fmt.Sprint(i, ".", b), Version: -1},
				workloads.Send{Op: "create", Path: "/a/x", Flags: wire.FlagEphemeral},
				workloads.Send{Op: "delete", Path: "/a/x", Version: -1}))
		}
	}
	return ops
}

// burst is how many requests leave as one: mostly one, at times a dozen.
func burst(k rng.Key) uint64 {
	if k.Of("long").Chance(1, 8) {
		return 4 + k.Of("burst").Below(9)
	}
	return 1 + k.Of("burst").Below(2)
}

// request draws one.
func request(k rng.Key, value string) workloads.Send {
	return requestOf(k, rng.Pick(k.Of("op"), requests...), value)
}

// requests are the kinds that are drawn, the more frequent ones several times.
var requests = []string{
	"create", "create", "create2", "createContainer", "createTTL", "delete", "delete", "setData", "setData", "setData",
	"setACL", "check", "multi", "multi", "multiRead", "getData", "getData", "exists", "exists", "getChildren", "getChildren2",
	"getACL", "sync", "getEphemerals", "getAllChildrenNumber", "addWatch", "checkWatches", "removeWatches", "whoAmI",
	"deleteContainer", "ping",
}

// requestOf draws one of a kind.
func requestOf(k rng.Key, op, value string) workloads.Send {
	s := part(k, op, value)
	switch op {
	case "check": // outside a multi it closes the connection from 3.8.5 on, so that is rare
		if !k.Of("alone").Chance(1, 8) {
			s = workloads.Send{Op: "multi", Ops: []workloads.Send{s}}
		}
	case "deleteContainer": // likewise from 3.8.7 on
		if !k.Of("of the servers").Chance(1, 8) {
			s = workloads.Send{Op: "ping"}
		}
	case "multi":
		for i := range 1 + k.Of("parts").Below(4) {
			p := k.Of("part").Int(i)
			s.Ops = append(s.Ops, part(p, rng.Pick(p.Of("op"), "create", "create", "create2", "delete", "setData", "setData", "check"), value))
		}
	case "multiRead":
		for i := range 1 + k.Of("parts").Below(4) {
			p := k.Of("part").Int(i)
			s.Ops = append(s.Ops, part(p, rng.Pick(p.Of("op"), "getData", "getChildren"), value))
		}
	}
	return s
}

// paths are few, and a few are no paths.
var paths = []wire.Path{
	"/a", "/a", "/a", "/b", "/b", "/a/x", "/a/x", "/a/y", "/b/z", "/a/x/deep", "/e", "/c", "/s-", "/a/s-", "/", "/zookeeper", "/none/x", "/a/", "b",
}

// part draws a request that need not be one by itself.
func part(k rng.Key, op, value string) workloads.Send {
	s := workloads.Send{Op: op, Path: rng.Pick(k.Of("path"), paths...)}
	if op == "setACL" && s.Path == "/" {
		s.Path = "/a" // or nobody could do anything any more
	}
	switch op {
	case "create", "create2", "createContainer", "createTTL", "setACL":
		s.ACL = rng.Pick(k.Of("acl"), "", "", "", "", "", "", "read", "write", "auth", "alice", "bob", "shared", "net", "none", "wrong")
	}
	switch op {
	case "create", "create2":
		s.Value, s.Flags = value, rng.Pick(k.Of("flags"), int32(0), 0, 0, 1, 1, 2, 3)
	case "createContainer":
		s.Value, s.Flags = value, wire.FlagContainer
	case "createTTL":
		s.Value, s.Flags, s.TTL = value, rng.Pick(k.Of("flags"), wire.FlagTTL, wire.FlagTTLSequential), rng.Pick(k.Of("ttl"), int64(500), 2000, 60_000)
	case "setData":
		s.Value, s.Version = value, version(k)
	case "delete", "setACL", "check":
		s.Version = version(k)
	case "getData", "exists", "getChildren", "getChildren2":
		s.Watch = k.Of("watch").Chance(1, 2)
	case "addWatch":
		s.Mode = rng.Pick(k.Of("mode"), int32(0), 0, 1, 1, 2)
	case "checkWatches", "removeWatches":
		s.Type = rng.Pick(k.Of("type"), int32(1), 2, 3, 3)
	}
	return s
}

func version(k rng.Key) int32 { return rng.Pick(k.Of("version"), int32(-1), -1, -1, 0, 1) }
