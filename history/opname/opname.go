package opname

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
)

// Checker is the name under which these operations are checked.
const Checker = "workload"

// Acknowledged is the checker that every ready workload has.
const Acknowledged = "acknowledged"

// The checkers of their optional rules.
const ReadsLast, LogPrefix, ReplicasAgree = "reads-last", "log-prefix", "replicas-agree"

// IsChecker reports whether a checker is one of these.
func IsChecker(name string) bool {
	return slices.Contains([]string{Checker, Isolation, ReadsLast, LogPrefix, ReplicasAgree}, name)
}

// The names of the operations, whose kind is history.Operation. A value is a JSON string.
const (
	Add       = "add"        // Args is the value
	Append    = "append"     // Args is the value, Result its offset
	Enqueue   = "enqueue"    // Args is the value
	Dequeue   = "dequeue"    // Result is the value, or "" if the queue had none
	Ack       = "ack"        // Args is the value
	Submit    = "submit"     // Args is a job
	Done      = "done"       // of a worker; Args is the job
	Read      = "read"       // Result is a list of a set's values, or an object of a log's values by offset
	FinalRead = "final read" // a Read after the faults

	ReplicaRead = "replica read" // Args is a Replica; Result is that of a Read, or the value of a register
)

// Replica says where a read after the faults has gone, to compare the servers.
type Replica struct {
	Host  string `json:"host"`
	Round int    `json:"round"` // from 1; each round reads at all servers
	Key   string `json:"key,omitempty"`
}

// Is reports whether an operation has one of the names.
func Is(op *history.Op, names ...string) bool {
	return op.Kind == history.Operation && slices.Contains(names, op.Name)
}

// IsWrite reports whether an operation writes a new value.
func IsWrite(op *history.Op) bool {
	return Is(op, Add, Append, Enqueue, Submit) || op.Kind == edn.RegisterWrite || op.Kind == edn.CompareAndSet
}

// IsCall reports whether an operation is of a kind that a ready workload records.
func IsCall(op *history.Op) bool {
	return op.Kind == history.Operation || op.Kind == edn.RegisterRead || IsWrite(op)
}

// Written returns the value that an operation writes, or "".
func Written(op *history.Op) (value string) {
	if !IsWrite(op) {
		return ""
	}
	if op.Args.Decode(&value) == nil && value != "" {
		return value
	}
	return op.Text[strings.LastIndexByte(op.Text, ' ')+1:] // that of a register, which a compare-and-set has last
}

// Intrude is the verb of a third party that deletes the nodes of a built-in recipe.
const Intrude = "node.intrude"
