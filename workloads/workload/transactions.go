package workload

import (
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Transactions come in rounds, in which all clients run theirs without a pause. That makes them overlap, and bounds their number
// however long the run is.
const (
	rounds, transactionsPerRound = 10, 80
	shortestRound                = time.Second
	transactionClients           = 5
	// abortsInARow are too many for conflicts: the server is probably refusing all transactions.
	abortsInARow = 8
	// keysPerFinalRead keeps each transaction of the final read within the limits that databases have.
	keysPerFinalRead = 50
)

// ClientCount returns how many clients run the workload by default.
func (w Workload) ClientCount() int {
	if w.Kind == Transactions {
		return transactionClients
	}
	return Clients
}

// Paced returns the times of the workload for a run of some duration.
func (w Workload) Paced(t Times, duration time.Duration) Times {
	if w.Kind == Transactions {
		t.Round = max(shortestRound, duration/rounds).Truncate(time.Millisecond)
		t.Pause = t.Round / transactionsPerRound
	}
	return t
}

// PerRound returns how many transactions a client runs in a round, at most.
func (t Times) PerRound() int { return max(1, int(t.Round/t.Pause)) }

// Transaction returns a client's next operation.
func (s *State) Transaction(r Random) Operation {
	return Operation{Call: Call{Name: Txn, Steps: s.Source.Draw(r.IntN)}}
}

// serveTransactions is Serve for transactions. An abort is routine, and no reason to leave the server.
func (r Run) serveTransactions(c Client, failures int) {
	c.Next(func(op Operation) {
		c.Call(op.Call, func(reply Reply, err error) {
			if failures++; err == nil {
				failures = 0
			}
			c.Rest(err != nil && (!reply.Refused || failures >= abortsInARow), func() { r.serveTransactions(c, failures) })
		})
	})
}

// beginTransaction gives each append its value. A call without steps is the write that shows whether the service works.
func (s *State) beginTransaction(c Call) Call {
	c.Steps = slices.Clone(c.Steps)
	if c.Steps == nil {
		c.Steps = []transactions.Step{s.Source.Step(transactions.Append, 1)}
	}
	for i := range c.Steps {
		if c.Steps[i].Op == transactions.Append {
			s.values++
			c.Steps[i].Value = s.Base + s.values
		}
	}
	return c
}

// endTransaction is called for one that has committed.
func (s *State) endTransaction(c Call, r Reply) {
	if s.keyOf == nil {
		s.keyOf, s.seen = map[string]int{}, map[string]bool{}
	}
	for _, step := range c.Steps {
		if step.Op == transactions.Append {
			value := strconv.Itoa(step.Value)
			s.acked, s.keyOf[value] = append(s.acked, value), step.Key
		}
	}
	if c.Final {
		for _, value := range r.listed() {
			s.seen[value] = true
		}
	}
}

// listed returns the values that a transaction has read.
func (r Reply) listed() (values []string) {
	for _, v := range slices.Concat(r.Lists...) {
		values = append(values, strconv.Itoa(v))
	}
	return values
}

func (c Call) transactionOp() history.Op {
	op := history.Op{Kind: history.Operation, Name: opname.Txn, Args: c.StepsJSON()}
	if c.Final {
		op.Name = opname.FinalTxn
	}
	return op
}

// StepsJSON returns the steps of a transaction without any blank, or "" for another call.
func (c Call) StepsJSON() history.JSON {
	if c.Steps == nil {
		return ""
	}
	return toJSON(c.Steps)
}

// readLists reads the keys that have a committed append which no final read has seen yet.
func (a *attempt) readLists(after time.Duration) {
	keys := map[int]bool{}
	for _, value := range a.missing() {
		keys[a.keyOf[value]] = true
	}
	a.readSomeLists(after, sorting.Keys(keys))
}

func (a *attempt) readSomeLists(after time.Duration, keys []int) {
	if len(keys) == 0 {
		a.repeatIfMissing()
		return
	}
	c, n := Call{Name: Txn, Final: true}, min(len(keys), keysPerFinalRead)
	for _, key := range keys[:n] {
		c.Steps = append(c.Steps, a.Source.Step(transactions.Read, key))
	}
	a.call(after, c, func(r Reply) {
		a.Found(a.by.Now(), r.listed()...)
		a.readSomeLists(0, keys[n:])
	})
}
