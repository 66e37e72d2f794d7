package driver

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Role is the name of the role of a workload's clients.
const Role = "workload"

// Config describes the workload of a scenario.
type Config struct {
	workload.Workload
	Times   workload.Times
	Servers string // the role whose hosts the requests name
	// Commands has the command line of each call. It is nil unless the calls are commands.
	Commands map[string]string
	// BuiltIn has the calls if the simulator sends them itself, and is otherwise nil.
	BuiltIn *calls.Set
	// Misfit, if set, is a warning in each run.
	Misfit *calls.Misfit
	// Expects has the rules that the file expects to be violated.
	Expects []string
	// FailOnCrash makes the death of a driver a finding. Otherwise it is a warning.
	FailOnCrash bool
}

// Options are what a plan says about its workload, besides the operations.
type Options struct {
	// ValueBase is added to each value, so that the row numbers of a result cannot pass for values.
	ValueBase int `json:"value_base,omitempty"`
	// AwaitsWrite says that without a probe or a ready command, the system is ready when it has acknowledged a write.
	AwaitsWrite bool `json:"awaits_write,omitempty"`
	// WarmUpWrites is how many writes end the start-up, so that the servers' JVMs have compiled their code before the snapshot.
	WarmUpWrites int `json:"warm_up_writes,omitempty"`
	// Shape is that of the transactions, if the workload has any.
	Shape transactions.Shape `json:"shape,omitzero"`
}

// DefaultOptions are those of a plan that is drawn.
func DefaultOptions() Options { return Options{ValueBase: 1000, AwaitsWrite: true} }

// FinalTime is how much longer a run settles for the final read: the wait for missing values, and one attempt whose driver hangs.
func (c *Config) FinalTime() time.Duration {
	return c.Times.Patience + c.Times.Timeout + max(c.Times.Timeout, c.Times.Patience)
}

// keyed implements workload.Random.
type keyed struct{ key rng.Key }

func (k *keyed) IntN(n int) int { return int(k.Int64N(int64(n))) }

func (k *keyed) Int64N(n int64) int64 {
	k.key = k.key.Int(0)
	return int64(k.key.Below(uint64(n)))
}

// Draw draws the operations of a client. They have no values: those are handed out as the calls are made, so that
// each is written once in any edited plan too. The operation cas is a read, and a compare-and-set of what was read.
func (c *Config) Draw(key rng.Key, client int, duration time.Duration) (ops []workloads.Op) {
	if c.Kind == workload.Transactions {
		return c.drawRounds(client, duration)
	}
	r := &keyed{key}
	for at := c.Times.Think(r); at < duration; at += c.Times.Think(r) {
		choice := c.Workload.Draw(r, workload.Mix{})
		if choice.Do == workload.Read && c.CompareAndSet && workload.Swaps(r) {
			choice.Do = workload.CompareAndSet
		}
		ops = append(ops, opOf(client, at, choice))
	}
	return ops
}

// Operations lists what a plan may ask of a client.
func (c *Config) Operations() []string {
	return slices.DeleteFunc(c.Calls(), func(name string) bool { return name == workload.Ack })
}

// Validate says what is wrong with the arguments of an operation.
func (c *Config) Validate(op workloads.Op) error {
	switch {
	case c.Kind == workload.Transactions:
		_, err := sizeOfRound(op)
		return err
	case c.Kind != workload.Register && op.Args != "":
		return errors.New("it has no args")
	case c.Kind == workload.Register && !slices.Contains(workload.Keys(), choiceOf(op).Key):
		return fmt.Errorf("args must be one of the keys %s", strings.Join(workload.Keys(), ", "))
	}
	return nil
}

func choiceOf(op workloads.Op) workload.Choice {
	choice := workload.Choice{Do: op.Do}
	if op.Args != "" && op.Args.Decode(&choice.Key) != nil {
		choice.Key = ""
	}
	return choice
}

func opOf(client int, at time.Duration, choice workload.Choice) workloads.Op {
	op := workloads.Op{Client: client, At: clock.Span(at.Truncate(time.Millisecond)), Do: choice.Do}
	if choice.Key != "" {
		op.Args, _ = history.ToJSON(choice.Key) // a string always encodes
	}
	return op
}

// namesHost reports whether the host of a request can reach the program that serves a call.
func (c *Config) namesHost(call string) bool {
	if c.BuiltIn != nil {
		return c.BuiltIn.NamesHost(call)
	}
	return c.Commands == nil || strings.Contains(c.Commands[call], "$HOST") || strings.Contains(c.Commands[call], "${HOST}")
}

// HasWorkers reports whether other processes do the work, and declare each job done.
func (c *Config) HasWorkers() bool { return c.Kind == workload.Jobs }
