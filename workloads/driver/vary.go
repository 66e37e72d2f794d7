package driver

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Vary applies the mix of a run to the operations of all its clients, and adapts them to its faults, which are in order of
// time. Timeout is that of the cluster.
func (c *Config) Vary(run rng.Key, rules engine.Rules, ops []workloads.Op, faults []fault.Clause, duration, timeout time.Duration) []workloads.Op {
	var turns []time.Duration
	for _, f := range faults {
		turns = append(turns, time.Duration(f.At))
	}
	if len(turns) == 0 {
		turns = workload.EvenTurns(duration)
	}
	shared := workload.Run{Workload: c.Workload, Times: c.Times, State: &workload.State{Rules: rules}}
	mix, r := shared.DrawMix(run, turns), &keyed{run.Of("operations")}
	s := schedule{Config: c, ops: []workloads.Op{}, end: clock.Span(duration), timeout: clock.Span(timeout)}
	for _, op := range ops {
		if !slices.Contains(s.clients, op.Client) {
			s.clients = append(s.clients, op.Client)
		}
		for _, choice := range mix.Apply(choiceOf(op), time.Duration(op.At), r) {
			s.ops = append(s.ops, opOf(op.Client, time.Duration(op.At), choice))
		}
	}
	if len(ops) == 0 || len(faults) == 0 || rules.UniformOperations {
		return s.ops
	}
	s.follow(run.Of("faults"), faults)
	if mix.ReadsBeforeFaults() {
		for _, at := range slices.Compact(turns) {
			s.add(ops[r.IntN(len(ops))].Client, clock.Span(at)-readAhead, workload.Choice{Do: workload.Read})
		}
	}
	sorting.Stable(s.ops, func(a, b workloads.Op) int { return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.At, b.At)) })
	return s.ops
}

const (
	// readAhead is how long before a fault an operation begins that should end before it.
	readAhead = clock.Span(20 * time.Millisecond)
	// justAfter orders an operation after the start of a fault.
	justAfter = clock.Span(time.Millisecond)
)

// schedule has the operations of all clients, in any order, while they are adapted to the faults.
type schedule struct {
	*Config
	ops          []workloads.Op
	clients      []int
	end, timeout clock.Span
}

func (s *schedule) add(client int, at clock.Span, choice workload.Choice) {
	if at > 0 && at < s.end {
		s.ops = append(s.ops, opOf(client, time.Duration(at), choice))
	}
}

// eachOwnKey gives the clients one operation each, a gap apart, and on different keys as far as there are enough.
func (s *schedule) eachOwnKey(do string, at, gap clock.Span) {
	keys := workload.Keys()
	for i, client := range s.clients {
		s.add(client, at+gap*clock.Span(i), workload.Choice{Do: do, Key: keys[i%len(keys)]})
	}
}

func (s *schedule) clear(from, until clock.Span) {
	s.ops = slices.DeleteFunc(s.ops, func(op workloads.Op) bool { return from <= op.At && op.At < until })
}

// follow gives most of the faults that need particular operations those operations. Only a register forgets a loss, and
// only it and a log can show a write that was applied twice.
func (s *schedule) follow(key rng.Key, faults []fault.Clause) {
	if s.Kind != workload.Register && s.Kind != workload.Log {
		return
	}
	for i, f := range faults {
		switch key := key.Int(uint64(f.At)); {
		case key.Chance(1, 5):
		case f.Kind == fault.Cut && f.On == fault.OnReplying && slices.Contains(s.clients, f.Who.Index):
			s.overtake(key, f)
		case s.Kind != workload.Register || f.Waits():
		case f.Kind == fault.FailSync || f.Kind == fault.SlowDisk: // some mixes would give the disk nothing to sync
			s.eachOwnKey(workload.Write, f.At+justAfter, f.For/16)
		case f.Kind == fault.PowerLoss && f.Who == fault.Servers(): // before a write hides what was lost
			s.eachOwnKey(workload.Read, f.At+justAfter, 0)
		case f.Who == fault.LeaderAndClients():
			if until, ok := s.nextFailover(f, faults[i+1:]); ok {
				s.diverge(f.At, until)
			}
		}
	}
}

// nextFailover returns the end of a fault that takes the successor of a deposed leader away at about the time of its return.
func (s *schedule) nextFailover(deposed fault.Clause, later []fault.Clause) (end clock.Span, ok bool) {
	returns := deposed.At + deposed.For
	for _, f := range later {
		if f.Who == fault.Leader() && returns-s.timeout/2 < f.At && f.At < returns+s.timeout {
			return f.At + f.For, true
		}
	}
	return 0, false
}

// diverge has each client write a key of its own as a leader is deposed, and then only read. The two sides of the partition
// so get different writes at the same places in their logs, and nothing overwrites one that is lost when they meet again.
func (s *schedule) diverge(from, until clock.Span) {
	s.clear(from-readAhead, from+2*justAfter) // a call that hangs would hold up the write
	keys := workload.Keys()
	s.readOnly(from, until, keys...)
	s.eachOwnKey(workload.Write, from+justAfter, 0)
	for _, client := range s.clients {
		for _, name := range keys {
			s.add(client, until-justAfter, workload.Choice{Do: workload.Read, Key: name})
		}
	}
}

// A client's surge has a quarter of the operations that it makes in a whole run, but no more than maxSurge.
const surgeDivisor, maxSurge = 4, 100

// overtake makes a withheld reply that of a write, and has the other clients write much more than usual until the retry. The
// servers may then have compacted their record of the call. In a register all use one key, which is read after the retry.
func (s *schedule) overtake(key rng.Key, cut fault.Clause) {
	write, until := workload.Choice{Do: s.Calls()[0]}, cut.At+cut.For
	s.clear(cut.At-readAhead, until)
	if s.Kind == workload.Register {
		write.Key = rng.Pick(key.Of("key"), workload.Keys()...)
		s.readOnly(until, until+2*s.timeout, write.Key)
		s.add(cut.Who.Index, until, workload.Choice{Do: workload.Read, Key: write.Key})
	}
	s.add(cut.Who.Index, cut.At+justAfter, write)
	writes := min(s.end/max(clock.Span(s.Times.Pause), justAfter)/surgeDivisor, maxSurge)
	for _, client := range s.clients {
		if client == cut.Who.Index {
			continue
		}
		from := cut.At + cut.For/8
		if s.Kind == workload.Register { // the first effect of the write must be seen too
			s.add(client, from, workload.Choice{Do: workload.Read, Key: write.Key})
		}
		for i := range writes {
			s.add(client, from+cut.For*3/4/writes*i, write)
		}
	}
}

// readOnly turns the operations on some keys into reads, for a time.
func (s *schedule) readOnly(from, until clock.Span, keys ...string) {
	for i, op := range s.ops {
		if from <= op.At && op.At < until && slices.Contains(keys, choiceOf(op).Key) {
			s.ops[i].Do = workload.Read
		}
	}
}
