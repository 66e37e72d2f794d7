package zootest

import (
	"cmp"
	"encoding/json"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/goclient"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/planned"
	"github.com/zoobreak/zoobreak/workloads"
)

// Planned returns the operations that the option [Operations] has drawn for this client. It yields each at its time,
// or at once if that has passed, and ends early when p.Running() becomes false. After a restart it has those that
// were not yet due. For operations of your own type, see package zootest/zoorapid.
func Planned(p *Process) iter.Seq[workloads.Op] {
	return func(yield func(workloads.Op) bool) {
		if p.Index() < 1 {
			return
		}
		table := *Shared[planned.Table[workloads.Op]](p)
		for _, op := range table[p.Index()-1] {
			if wait := time.Duration(op.At) - p.Elapsed(); wait > 0 {
				select {
				case <-time.After(wait):
				case <-p.Context().Done():
				}
			}
			op.Do = strings.TrimPrefix(op.Do, planned.Prefix)
			if !p.Running() || !yield(op) {
				return
			}
		}
	}
}

// operationsOfProgram is the last option of Hunt, whose program gives all operations their meaning.
func operationsOfProgram(h *goTest) {
	draw := h.scenario.Ops
	if draw == nil {
		return
	}
	h.scenario.Ops = func(key rng.Key, client int) []workloads.Op {
		ops := slices.Clone(draw(key, client))
		for i, op := range ops {
			ops[i].Client = cmp.Or(op.Client, client)
			ops[i].Do = planned.Prefix + strings.TrimPrefix(op.Do, planned.Prefix)
		}
		return spread(ops, key, h.scenario.Duration)
	}
}

// spread gives a program's own operations random times, in their order, unless one has a time.
// Otherwise all would be over before the first fault.
func spread(ops []workloads.Op, key rng.Key, duration time.Duration) []workloads.Op {
	if slices.ContainsFunc(ops, func(op workloads.Op) bool { return op.At != 0 || !planned.IsOwn(op.Do) }) {
		return ops
	}
	r, times := chance(key.Of("times")), make([]time.Duration, len(ops))
	for i := range times {
		times[i] = time.Duration(r.Float64() * float64(duration)).Truncate(time.Millisecond)
	}
	sorting.Values(times)
	for i, at := range times {
		ops[i].At = clock.Span(at)
	}
	return ops
}

// plannedOps returns the table of a client that is a real process. It has only its own operations.
func (h *goTest) plannedOps(g *goclient.Greeting) *planned.Table[workloads.Op] {
	table := make(planned.Table[workloads.Op], g.Index)
	if err := json.Unmarshal(g.Ops, &table[g.Index-1]); err != nil {
		h.t.Fatal("zootest: ", err)
	}
	return &table
}
