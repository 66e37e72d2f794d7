package workload

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/collections"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/transactions"
)

// Kind names a workload.
type Kind string

// The kinds.
const (
	Register Kind = "register"
	Set      Kind = "set"
	Log      Kind = "log"
	Queue    Kind = "queue"
	Jobs     Kind = "jobs" // clients submit them, and workers declare them done

	Transactions Kind = "transactions"
)

// Kinds lists the kinds.
func Kinds() []Kind { return []Kind{Register, Set, Log, Queue, Jobs, Transactions} }

// Clients is how many clients run most workloads by default.
const Clients = 3

// Workload is a kind with its options.
type Workload struct {
	Kind          Kind
	CompareAndSet bool // of a register
	Acks          bool // a queue keeps a value until it is acknowledged
	FIFO          bool // a queue delivers each value once, and in order
	Standbys      bool // a server may refuse all reads

	Isolation isolation.Level // that transactions must keep
}

// Keys lists the keys of a register workload.
func Keys() []string { return []string{"k1", "k2", "k3"} }

// Calls lists the calls that a client must implement. The first adds a value.
func (w Workload) Calls() []string {
	switch {
	case w.Kind == Register && w.CompareAndSet:
		return []string{Write, Read, CompareAndSet}
	case w.Kind == Register:
		return []string{Write, Read}
	case w.Kind == Transactions:
		return []string{Txn}
	case w.Kind == Set:
		return []string{Add, Read}
	case w.Kind == Log:
		return []string{Append, Read}
	case w.Kind == Queue && w.Acks:
		return []string{Enqueue, Dequeue, Ack}
	case w.Kind == Queue:
		return []string{Enqueue, Dequeue}
	}
	return []string{Submit}
}

// HasReplicas reports whether each server can be asked for all content. Reading a queue would change it.
func (w Workload) HasReplicas() bool { return w.Kind == Register || w.Kind == Set || w.Kind == Log }

// DataChecker returns the checker that finds lost writes.
func (w Workload) DataChecker() checkers.Checker { return w.Checkers()[0] }

// Checkers returns the checkers of the workload's histories.
func (w Workload) Checkers() (all []checkers.Checker) {
	switch w.Kind {
	case Transactions:
		return []checkers.Checker{transactions.Checker(w.Isolation)}
	case Register:
		all = append(all, registers.Model())
	case Set:
		all = append(all, collections.Set(), collections.SetReadsLast())
	case Log:
		all = append(all, collections.Log(), collections.LogReadsLast(), collections.LogPrefix())
	case Queue:
		all = append(all, collections.Queue(w.Acks))
	case Jobs:
		all = append(all, collections.Jobs())
	}
	if w.HasReplicas() {
		all = append(all, collections.ReplicasAgree())
	}
	if w.FIFO {
		all = append(all, collections.FIFO())
	}
	return append(all, collections.Acknowledged())
}

// Random is a client's source of choices. Stored plans depend on the order in which it is asked.
type Random interface {
	IntN(n int) int
	Int64N(n int64) int64
}

// writesPerRead keeps the cost of reading a whole collection below that of writing it.
const writesPerRead = 30

// Draw returns a client's next operation, before the Mix of the run applies. A queue grows, so that faults meet values in it.
func (w Workload) Draw(r Random, m Mix) Choice {
	switch {
	case w.Kind == Register:
		keys := Keys()
		key := keys[r.IntN(len(keys))]
		return Choice{Do: []string{Write, Read}[r.IntN(2)], Key: key}
	case w.Kind == Log && r.IntN(writesPerRead) == 0:
		return Choice{Do: Read}
	case w.Kind == Queue && !m.writesOnly && r.IntN(5) >= 3:
		return Choice{Do: Dequeue}
	}
	return Choice{Do: w.Calls()[0]}
}

// Swaps draws whether a read of a register is followed by a compare-and-set.
func Swaps(r Random) bool { return r.IntN(2) != 0 }

// Times are the time limits of a workload.
type Times struct {
	Pause    time.Duration // between two operations, on average
	Timeout  time.Duration // of a call
	Patience time.Duration // for values to appear after the faults
	Round    time.Duration // of transactions: see Workload.Paced
}

// TimesFor derives them from a cluster's. The run must then settle for the Patience longer.
func TimesFor(duration, timeout, settle time.Duration) Times {
	return Times{Pause: duration / 100, Timeout: 2 * timeout, Patience: settle / 2}
}

// Think draws the pause between two operations. One in four follows at once, so that calls overlap.
func (t Times) Think(r Random) time.Duration {
	if r.IntN(4) == 0 {
		return time.Millisecond
	}
	return time.Millisecond + time.Duration(r.Int64N(int64(2*t.Pause)+1))
}

// Limit returns how long a call may take.
func (t Times) Limit(c Call) time.Duration {
	if c.Final || c.AtReplica() && c.Key == "" {
		return t.Patience
	}
	return t.Timeout
}
