package workload

import "time"

// Run is a workload in one run.
type Run struct {
	Workload
	Times Times
	*State
}

// Caller is what differs between a client that is a Go function and one that is a program: how it makes a call, and how it
// waits. A method that takes a function returns first, and calls that later, unless the client has been ended by then.
type Caller interface {
	// Call makes a call and records it, between State.Begin and State.End.
	Call(c Call, then func(Reply, error))
	Sleep(d time.Duration, then func())
	// Now returns the time since the start of the run.
	Now() time.Duration
}

// Client is a Caller that makes operations during the faults.
type Client interface {
	Caller
	// Next waits until an operation is due. It does not call then if there is none left.
	Next(then func(Operation))
	// Rest follows each operation. After one that has failed, the client may move to another server.
	Rest(failed bool, then func())
}

// Operation is a call, and those that must follow it at once.
type Operation struct {
	Call  Call
	Swaps func() bool // says whether a read of a register is followed by a compare-and-set
	// MustWrite says that a plain write follows that read if the key has no value yet. A run may have no other writes.
	MustWrite bool
}

// Operation returns the operation that was chosen.
func (c Choice) Operation() Operation {
	swaps := c.Do == CompareAndSet
	return Operation{Call: c.First(), Swaps: func() bool { return swaps }, MustWrite: swaps}
}

// Serve is the loop of a client.
func (r Run) Serve(c Client) {
	if r.Kind == Transactions {
		r.serveTransactions(c, 0)
		return
	}
	c.Next(func(op Operation) {
		r.perform(c, op, func(failed bool) {
			c.Rest(failed, func() { r.Serve(c) })
		})
	})
}

func (r Run) perform(c Caller, op Operation, done func(failed bool)) {
	c.Call(op.Call, func(reply Reply, err error) {
		if err != nil && !(reply.Refused && op.Call.Name == CompareAndSet) {
			done(true)
		} else if next, ok := r.followUp(op, reply); ok {
			r.perform(c, Operation{Call: next}, done)
		} else {
			done(false)
		}
	})
}

// followUp returns the call that must follow a successful one, if there is one.
func (r Run) followUp(op Operation, reply Reply) (next Call, ok bool) {
	switch c := op.Call; {
	case reply.Value == "" && op.MustWrite && !r.Rules.UniformOperations:
		return Call{Name: Write, Key: c.Key}, true
	case reply.Value == "":
	case c.Name == Read && r.CompareAndSet && op.Swaps():
		return Call{Name: CompareAndSet, Key: c.Key, Old: reply.Value}, true
	case c.Name == Dequeue && r.Acks:
		return Call{Name: Ack, Value: reply.Value}, true
	}
	return Call{}, false
}

// Failover returns the number of the server that a client uses after a failure. Below returns a random number below n.
// The client moves on half of the time: one that always left would never read from a deposed leader, and one that never left
// would not find the new one.
func Failover(server int, below func(n uint64) uint64) int { return server + int(below(2)) }
