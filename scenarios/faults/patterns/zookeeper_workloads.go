package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Bursts draws a few writes of one client for each round.
func Bursts(key rng.Key, client int) (ops []workloads.Op) {
	for r := range uint64(Rounds) {
		burst := workloads.DrawWrites(key.Int(r), client, 1+int(key.Of("burst").Int(r).Below(4)), 40*time.Millisecond)
		for _, op := range burst {
			op.At += clock.Span(Beginning(r))
			op.Value = "r" + string(rune('0'+r)) + "-" + op.Value
			ops = append(ops, op)
		}
	}
	return ops
}

// Later moves operations.
func Later(ops []workloads.Op, by time.Duration) []workloads.Op {
	for i := range ops {
		ops[i].At += clock.Span(by)
	}
	return ops
}

// DuringReconfigs adds faults at some of the plan's reconfigs.
func DuringReconfigs(key rng.Key, p Plan, clients int, usual []fault.Clause) []fault.Clause {
	all, share := usual, rng.Pick[uint64](key.Of("share"), 1, 2, 4)
	for i, op := range p.Ops {
		k := key.Int(uint64(i))
		if !isReconfig(op) || op.Client == clients || op.At < clock.Span(time.Second) || !k.Chance(share, 6) {
			continue
		}
		if i > 0 && isReconfig(p.Ops[i-1]) && p.Ops[i-1].At == op.At {
			all = append(all, syncSpansReconfigs(k, time.Duration(op.At), p.Servers)...)
			continue
		}
		for j := range 1 + k.Of("count").Below(2) {
			all = append(all, rng.Pick(k.Int(j), ReconfigRounds(p.Servers)...)(k.Int(j), time.Duration(op.At))...)
		}
	}
	return slices.DeleteFunc(all, func(c fault.Clause) bool { return c.At >= p.Duration })
}

func isReconfig(op workloads.Op) bool {
	return len(op.Send) > 0 && op.Send[0].Op == wire.OpReconfig.String()
}
