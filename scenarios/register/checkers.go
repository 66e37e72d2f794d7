package register

import (
	"fmt"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// linearizable judges that the register behaves as one.
type linearizable struct{}

func (linearizable) Name() string { return "linearizable" }

type input struct {
	write bool
	value string
}

// model is a register. A write whose outcome is unknown may take effect at any time after
// it was asked for, or never: after everything else.
var model = porcupine.Model{
	Init: func() any { return "0" },
	Step: func(state, in, out any) (bool, any) {
		if i := in.(input); i.write {
			return true, i.value
		}
		return state == out, state
	},
}

func (linearizable) Check(l *history.Log) outcome.Check {
	c := outcome.Check{Name: "linearizable", Findings: []outcome.Finding{}}
	ops := slices.DeleteFunc(slices.Clone(l.Ops), func(op history.Op) bool {
		return op.Kind != Write && (op.Kind != Read || op.Status != history.OK)
	})
	c.Examined = len(ops)
	if !explained(ops, never) {
		c.Findings = append(c.Findings, outcome.Finding{
			Checker: c.Name, Rule: "register-linearizable", Class: outcome.Bug, Signature: "register-linearizable: no order of the operations explains what was read",
			Message:  fmt.Sprintf("no order of the %d reads and writes that respects real time explains what was read", len(ops)),
			Quote:    "A read returns the value of the last write before it.",
			Evidence: evidence(ops),
		})
	}
	c.Settle()
	return c
}

// never is a position after all others.
const never = 1 << 62

// explained reports whether some order explains the reads that were called up to a position.
func explained(ops []history.Op, until uint64) bool {
	var all []porcupine.Operation
	for _, op := range ops {
		o := porcupine.Operation{ClientId: op.Client, Input: input{op.Kind == Write, op.Text}, Call: int64(op.Call), Output: op.Text, Return: int64(op.Return)}
		if op.Status != history.OK {
			o.Return = never
		}
		if op.Kind == Write || op.Call <= until {
			all = append(all, o)
		}
	}
	return porcupine.CheckOperations(model, all)
}

// evidence returns the steps that a report marks: the first read that no order explains, and the last write that was
// acknowledged before it.
func evidence(ops []history.Op) []uint64 {
	first := sort.Search(len(ops), func(i int) bool { return !explained(ops, ops[i].Call) })
	read := ops[first]
	for _, op := range slices.Backward(ops[:first]) {
		if op.Kind == Write && op.Status == history.OK && op.Return < read.Call {
			return []uint64{op.Call, read.Call}
		}
	}
	return []uint64{read.Call}
}

// progress judges that the probe got something done when all faults were over.
type progress struct{}

func (progress) Name() string { return "progress" }

// OfLiveness implements checkers.Lively: a plan beyond what is promised does without it.
func (progress) OfLiveness() bool { return true }

func (progress) Check(l *history.Log) outcome.Check {
	c := outcome.Check{Name: "progress", Findings: []outcome.Finding{}}
	succeeded := false
	for _, op := range l.Ops {
		if op.Client == 0 {
			c.Examined++
			succeeded = succeeded || op.Status == history.OK
		}
	}
	if c.Examined > 0 && !succeeded {
		c.Findings = append(c.Findings, outcome.Finding{
			Checker: c.Name, Rule: "register-progress", Class: outcome.Bug, Signature: "register-progress: no write succeeds after the faults",
			Message: fmt.Sprintf("all %d writes of the probe failed although no fault was left", c.Examined),
			Quote:   "When all faults are over, writes succeed again.",
		})
	}
	c.Settle()
	return c
}
