package workload

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The names of calls.
const (
	Write         = "write"
	Read          = opname.Read
	CompareAndSet = "cas"
	Add           = opname.Add
	Append        = opname.Append
	Enqueue       = opname.Enqueue
	Dequeue       = opname.Dequeue
	Ack           = opname.Ack
	Submit        = opname.Submit
	Txn           = opname.Txn
)

// Call is one request of a client.
type Call struct {
	Name  string
	Key   string // of a register
	Old   string // that a compare-and-set expects
	Value string
	Steps []transactions.Step // of a transaction
	Final bool                // it is the read of a collection after the faults
	// Replica, if it has a Host, makes it a read that compares that server with the others. The client must use that host.
	Replica opname.Replica
}

// AtReplica reports whether the call has a Replica.
func (c Call) AtReplica() bool { return c.Replica.Host != "" }

// Writes reports whether the call writes a new Value.
func (c Call) Writes() bool {
	return c.Name != Read && c.Name != Dequeue && c.Name != Ack && c.Name != Txn
}

// Reply is the result of a call that returned no error.
type Reply struct {
	Refused bool             // it had no effect
	Value   string           // of a register or a queue; "" if there is none
	Values  []string         // of a set
	Offset  int64            // of an append
	Entries map[int64]string // of a log
	Lists   [][]int          // of a transaction: one for each read
}

// All returns the values of a set or a log.
func (r Reply) All() []string { return slices.Concat(r.Values, sorting.Sorted(maps.Values(r.Entries))) }

// Op returns the operation that a call begins in a history.
func (c Call) Op() history.Op {
	switch {
	case c.AtReplica():
		c.Replica.Key = c.Key
		return history.Op{Kind: history.Operation, Name: opname.ReplicaRead, Args: toJSON(c.Replica)}
	case c.Name == Txn:
		return c.transactionOp()
	case c.Name == Write:
		return history.Op{Kind: edn.RegisterWrite, Name: c.Key, Text: c.Value}
	case c.Name == CompareAndSet:
		return history.Op{Kind: edn.CompareAndSet, Name: c.Key, Text: c.Old + " -> " + c.Value}
	case c.Key != "":
		return history.Op{Kind: edn.RegisterRead, Name: c.Key}
	case c.Final:
		return history.Op{Kind: history.Operation, Name: opname.FinalRead}
	case c.Value != "":
		return history.Op{Kind: history.Operation, Name: c.Name, Args: toJSON(c.Value)}
	}
	return history.Op{Kind: history.Operation, Name: c.Name}
}

// Describe names the call that has begun an operation which writes, for people.
func Describe(write *history.Op) string {
	switch write.Kind {
	case edn.RegisterWrite:
		return Write + " " + write.Name + " " + write.Text
	case edn.CompareAndSet:
		return CompareAndSet + " " + write.Name + " " + write.Text
	}
	if write.Name == opname.Txn {
		return "a transaction"
	}
	return write.Name + " " + valueOf(write)
}

// Outcome is how an operation ends in a history.
type Outcome struct {
	Status history.Status
	Text   string
	Result history.JSON
}

// Outcome returns how a call ends. After an error it may take effect at any time, except a register's read, which has none.
func (w Workload) Outcome(c Call, r Reply, err error) Outcome {
	o := Outcome{Status: history.OK}
	switch readsKey := c.Name == Read && w.Kind == Register; {
	case err != nil && !readsKey && !r.Refused:
		o.Status = history.Unknown
	case err != nil || r.Refused:
		o.Status = history.Fail
	case readsKey && c.AtReplica():
		o.Result = toJSON(r.Value)
	case readsKey && r.Value == "":
		o.Text = "nil"
	case readsKey:
		o.Text = history.Abridge([]byte(r.Value))
	case c.Name == Read && w.Kind == Log:
		o.Result = toJSON(r.Entries)
	case c.Name == Read:
		o.Result = toJSON(r.Values)
	case c.Name == Txn:
		o.Result = toJSON(r.Lists)
	case c.Name == Append:
		o.Result = toJSON(r.Offset)
	case c.Name == Dequeue:
		o.Result = toJSON(r.Value)
	}
	return o
}

func toJSON[T string | int64 | []string | map[int64]string | opname.Replica | []transactions.Step | [][]int](v T) history.JSON {
	j, _ := history.ToJSON(v) // these types always encode
	return j
}
