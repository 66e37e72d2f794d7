package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// rate is how many operations the clients offer in a virtual second, together.
const rate = 50

const (
	firstOperation = time.Second     // the first election is usually over by then
	healthyAfter   = 5 * time.Second // etcd refuses to change members until they have been connected for so long
)

// kinds has the highest weight of each operation in a mix.
var kinds = []struct {
	name   string
	weight int
}{
	{guarantees.Put, 256}, {guarantees.Get, 256}, {guarantees.Range, 256}, {guarantees.Delete, 256}, {guarantees.Txn, 256},
	{guarantees.Grant, 16}, {guarantees.Revoke, 16}, {guarantees.Watch, 16}, {guarantees.Progress, 32}, {guarantees.Compact, 16},
	{defragment, 4}, {guarantees.Hash, 2}, {guarantees.Snapshot, 1}, {slowWatch, 1},
}

// swarm is what one run may do. Leaving features out reaches states that a uniform mix rarely does.
type swarm struct {
	*rand.Rand
	members int
	mix     []string // each name as often as its weight
	keys    int
	servers [clients]int // that each client uses; 0 is all
	padding int

	oldReads, oldReadsInTxns, serializable, replacement bool
}

func newSwarm(r *rand.Rand, members int) *swarm {
	s := &swarm{Rand: r, members: members, keys: 2 + r.IntN(7), mix: slices.Repeat([]string{guarantees.Put, guarantees.Get}, 32)}
	s.oldReads, s.oldReadsInTxns, s.serializable, s.replacement = s.oneIn(2), s.oneIn(6), s.oneIn(2), s.oneIn(6) && members > 1
	if s.oneIn(6) {
		s.padding = 512
	}
	for i := range s.servers {
		// A member that is cut off still gets the requests of a client that uses no other.
		if s.oneIn(2) || members == 1 {
			s.servers[i] = 1 + i%members
		}
	}
	for _, kind := range kinds {
		// Only large values fill the buffers between a member and a slow watcher.
		if !s.oneIn(3) && (kind.name != slowWatch || s.padding > 0) {
			s.mix = append(s.mix, slices.Repeat([]string{kind.name}, max(1, kind.weight>>r.IntN(4)))...)
		}
	}
	return s
}

func (s *swarm) oneIn(n int) bool { return s.IntN(n) == 0 }

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// between draws whole milliseconds, because people read plans.
func between(r *rand.Rand, low, high time.Duration) clock.Span {
	return clock.Span((low + time.Duration(r.Int64N(int64(high-low)))).Truncate(time.Millisecond))
}

// draw returns the operations of a run, in the order of their times.
func (s *swarm) draw(duration time.Duration) (ops []operation) {
	for range (duration - firstOperation) * rate / time.Second {
		ops = append(ops, s.operation(pick(s.Rand, s.mix...), between(s.Rand, firstOperation, duration)))
	}
	if s.replacement {
		ops = append(ops, s.operation(replace, between(s.Rand, healthyAfter, healthyAfter+time.Second)))
	}
	slices.SortStableFunc(ops, func(a, b operation) int { return int(a.At - b.At) })
	return ops
}

func (s *swarm) operation(name string, at clock.Span) operation {
	o := operation{Op: workloads.Op{Client: 1 + s.IntN(clients), At: at, Do: name}}
	o.Server = s.servers[o.Client-1]
	key := s.IntN(s.keys)
	switch name {
	case guarantees.Put, guarantees.Txn:
		o.Key, o.Padding, o.Leased = keyName(key), s.padding, slices.Contains(s.mix, guarantees.Grant) && s.oneIn(2)
		if name == guarantees.Txn {
			o.Other = keyName((key + 1) % s.keys)
		}
		if name == guarantees.Txn && s.oldReadsInTxns && s.oneIn(4) {
			o.Base, o.Offset = s.revision()
		}
	case guarantees.Get, guarantees.Range:
		if o.Serializable = s.serializable && s.oneIn(3); name == guarantees.Get {
			o.Key = keyName(key)
		}
		if s.oldReads && s.oneIn(3) {
			o.Base, o.Offset = s.revision()
		}
	case guarantees.Delete:
		if !s.oneIn(16) {
			o.Key = keyName(key)
		}
	case guarantees.Watch:
		if o.For = between(s.Rand, 200*time.Millisecond, pick(s.Rand, time.Second, 8*time.Second)); s.oneIn(2) {
			o.Key = keyName(key)
		}
		if !s.oneIn(4) {
			o.Base, o.Offset = s.revision()
		}
	case slowWatch:
		o.For, o.Copies = between(s.Rand, time.Second, 5*time.Second), 8<<s.IntN(3)
	case guarantees.Grant:
		o.TTL = 2 + s.Int64N(2)
	case guarantees.Compact:
		o.Base, o.Offset = latest, -s.Int64N(pick[int64](s.Rand, 1, 20))
	case defragment, guarantees.Snapshot, replace:
		o.Server, o.Learner = 1+s.IntN(s.members), name == replace && s.oneIn(2)
	}
	return o
}

func keyName(i int) string { return fmt.Sprint("k", i) }

// revision draws around both ends of the history that etcd retains.
func (s *swarm) revision() (base, int64) {
	reach := pick[int64](s.Rand, 0, 2, 30)
	return pick(s.Rand, latest, compacted), s.Int64N(2*reach+1) - reach
}

func encode(ops []operation) (all []workloads.Op) {
	for _, o := range ops {
		o.Args, _ = history.ToJSON(o.args) // args has only numbers, strings and booleans
		all = append(all, o.Op)
	}
	return all
}

// crashesDuring draws, in half of the plans, up to four faults that stop a member in the middle of an operation.
// Every kind of operation that writes to the disk is equally likely, however rare it is in the mix.
func crashesDuring(r *rand.Rand, ops []operation, members int) (faults []fault.Clause) {
	var byKind [][]operation
	for _, name := range []string{guarantees.Put, guarantees.Compact, defragment} {
		if some := slices.DeleteFunc(slices.Clone(ops), func(o operation) bool { return o.Do != name }); len(some) > 0 {
			byKind = append(byKind, some)
		}
	}
	for range r.IntN(2) * (1 + r.IntN(4)) {
		o := pick(r, pick(r, byKind...)...)
		if o.Server == 0 {
			o.Server = 1 + r.IntN(members)
		}
		c := fault.Clause{
			Kind: pick(r, fault.Kill, fault.PowerLoss, fault.PowerLoss, fault.Stall), Who: fault.It(), At: o.At, For: between(r, 20*time.Millisecond, time.Second),
			On: fault.OnDiskCall, Of: fault.Server(o.Server), Nth: 1 + r.IntN(pick(r, 4, 16, 48)),
		}
		if c.Kind == fault.Stall {
			c.Stage = fault.Goroutine
		}
		faults = append(faults, c)
	}
	return faults
}
