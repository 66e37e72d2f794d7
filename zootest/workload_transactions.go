package zootest

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Transactions is the [Workload] of a transactional database. Five clients append to lists and read them, and the history must
// have no anomaly that the isolation level forbids.
type Transactions[C any] struct {
	// Isolation is the level that the system promises, as Adya defines it: "read-committed", "snapshot-isolation",
	// "repeatable-read", "serializable" or "strict-serializable".
	Isolation string
	Open      func(p *Process, host string) (C, error)
	// Run executes all steps in one transaction, and commits it. The iterator sleeps between some steps, so that transactions
	// overlap, and may be used again for a retry. If the transaction certainly has not committed, wrap [ErrAborted] in the error:
	// the client then stays open.
	Run func(ctx context.Context, client C, steps iter.Seq[*Step]) error
}

// Step is one step of a transaction: an append of Value to the list at Key, or a read of that list.
type Step struct {
	Append     bool
	Key, Value int
	Table      int   // 1 to 4. A key is always in the same table, so a store without tables may ignore it
	List       []int // to be set by a read. A key that does not exist has an empty list
}

// ErrAborted says that a transaction of [Transactions], or a call of [Record], has no effect, and never will.
var ErrAborted = errors.New("the transaction was aborted")

func (w Transactions[C]) admit() error {
	if w.Run == nil {
		return errors.New("Transactions need Run")
	}
	if err := isolation.Level(w.Isolation).Validate(); err != nil {
		return fmt.Errorf("the Isolation of Transactions: %w", err)
	}
	return nil
}

func (w Transactions[C]) describe() workload.Workload {
	return workload.Workload{Kind: workload.Transactions, Isolation: isolation.Level(w.Isolation)}
}

func (w Transactions[C]) open(p *Process, host string) (connection, error) {
	return connect(w.Open, p, host, w.do)
}

func (w Transactions[C]) do(ctx context.Context, client C, c workload.Call) (r workload.Reply, err error) {
	complete := false
	err = w.Run(ctx, client, func(yield func(*Step) bool) {
		r.Lists, complete = [][]int{}, false
		for _, s := range c.Steps {
			step := Step{Append: s.Op == transactions.Append, Key: s.Key, Value: s.Value, Table: s.Table}
			if s.Op == transactions.Sleep {
				time.Sleep(time.Duration(s.Millis) * time.Millisecond)
			} else if !yield(&step) {
				return
			} else if s.Op == transactions.Read {
				r.Lists = append(r.Lists, append([]int{}, step.List...))
			}
		}
		complete = true
	})
	if err == nil && !complete {
		err = errors.New("Run returned nil before its last step")
	}
	r.Refused = errors.Is(err, ErrAborted)
	return r, err
}

// pace lets a client of transactions wait for the next round when it has run those of one.
func (by *caller) pace() {
	by.transactions++
	round := time.Duration(by.transactions / by.run.Times.PerRound())
	time.Sleep(max(time.Millisecond, by.began+round*by.run.Times.Round-by.Now()))
}
