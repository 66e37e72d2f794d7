package linear

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// busy is a history of clients who begin again as soon as they are done, on a correct reference.
func busy(clients, ops int, start reference, next func(last history.Op, n int) history.Op) *history.Log {
	s, luck := &story{}, rng.New(1)
	open, last := map[int]*asking{}, map[int]history.Op{}
	for i := uint64(0); len(s.Ops) < ops; i++ {
		client := 1 + int(luck.Int(i).Below(uint64(clients)))
		switch x := open[client]; {
		case x == nil:
			op := next(last[client], len(s.Ops))
			op.Client, op.Session = client, sessionOf(client)
			open[client] = &asking{s.asks(op), op, 0}
		case x.done == 0:
			if start.do(&x.op, 0, false) {
				x.done++
			}
		default:
			delete(open, client)
			last[client] = x.op
			s.Return(x.handle, s.tick(), history.OK, func(op *history.Op) { op.Token, op.Value = x.op.Token, x.op.Value })
		}
	}
	return &s.Log
}

func benchmark(b *testing.B, judge checkers.Checker, l *history.Log) {
	b.ReportAllocs()
	for b.Loop() {
		require.Equal(b, outcome.Pass, judge.Check(l).Verdict)
	}
}

func BenchmarkLock2000Operations20Clients(b *testing.B) {
	benchmark(b, Lock(), busy(20, 2000, &plainTenants{admits: atMost(1)}, func(last history.Op, _ int) history.Op {
		if last.Kind == history.Acquire {
			return tokened(release(0), last.Token)
		}
		return acquire(0, 0)
	}))
}
