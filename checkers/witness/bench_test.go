package witness_test

import (
	"fmt"
	"iter"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/wire"
)

// BenchmarkWitness judges 100,000 calls of twenty clients on a tree of a thousand nodes, without the
// servers' word: half of them read, up to fifty changes late.
func BenchmarkWitness(b *testing.B) {
	l := busy(100_000)
	for b.Loop() {
		require.Equal(b, outcome.Pass, check(l).Verdict)
	}
}

func busy(calls int) *history.Log {
	l := &history.Log{Ops: make([]history.Op, 0, calls)}
	for op := range busyCalls(calls) {
		l.Ops = append(l.Ops, *op)
	}
	return l
}

// busyCalls are so many calls, of which each client has one under way at any time.
func busyCalls(calls int) iter.Seq[*history.Op] {
	return func(yield func(*history.Op) bool) { makeBusy(calls, yield) }
}

func makeBusy(calls int, yield func(*history.Op) bool) {
	const clients = 20
	key := rng.New(1)
	type node struct {
		there   bool
		version int64
		data    string
		since   wire.Zxid
	}
	nodes := make([]node, 1000)
	seen, zxid := [clients]wire.Zxid{}, wire.Zxid(0)
	for i := range calls {
		c, k := i%clients, key.Int(uint64(i))
		at := k.Of("path").Below(uint64(len(nodes)))
		n := &nodes[at]
		op := history.Op{Client: c + 1, Process: 1, Kind: history.Call, Status: history.OK, Session: wire.SessionID(c + 1), Xid: int32(i/clients + 1), Tries: 1,
			Path: wire.Path(fmt.Sprintf("/%d/%d", at/32, at%32)), Call: uint64(i)*2 + 1, Return: uint64(i)*2 + 2*clients}
		if at%32 == 0 {
			op.Path = wire.Path(fmt.Sprintf("/%d", at/32))
		}
		parent := &nodes[at/32*32]
		switch {
		case n.there && k.Chance(1, 2) || !n.there && !parent.there && n != parent:
			op.Name, op.Text, op.Version = "get", n.data, n.version
			if !n.there {
				op.Name, op.Text = "exists", "false"
			}
			seen[c] = max(seen[c], n.since, zxid-min(zxid, wire.Zxid(k.Of("late").Below(50))))
			op.Zxid = seen[c]
			yield(&op)
			continue
		case !n.there:
			*n = node{there: true, data: fmt.Sprint(i)}
			op.Name, op.Text = "create", n.data
		case n != parent && k.Of("delete").Chance(1, 4):
			*n = node{}
			op.Name, op.Version = "delete", -1
		default:
			n.version, n.data = n.version+1, fmt.Sprint(i)
			op.Name, op.Text, op.Version = "set", n.data, n.version
		}
		zxid++
		op.Zxid, n.since, seen[c] = zxid, zxid, zxid
		yield(&op)
	}
}
