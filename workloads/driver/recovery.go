package driver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Recovery wraps the check that the service recovers. If the final calls fail at one that has never succeeded in the
// run, the mistake may as well be the driver's. The check says so, and control runs decide.
func Recovery(c checkers.Checker) checkers.Checker { return recovery{c} }

type recovery struct{ checkers.Checker }

func (r recovery) OfLiveness() bool { return checkers.OfLiveness(r.Checker) }

func (r recovery) Check(l *history.Log) outcome.Check {
	c := r.Checker.Check(l)
	if c.Verdict != outcome.Fail {
		return c
	}
	if op := lastFailure(runchecks.UntilGivenUp(l)); op != nil && !everWorked(l, op) {
		c.NeverWorked = fmt.Sprintf("the workload's %s never succeeded, so its driver or command may be wrong; the last error was: %s",
			callName(op), cmp.Or(op.Error, "it did not return"))
	}
	return c
}

// lastFailure returns the last call of the final reader that did not succeed, preferring one that has ended.
func lastFailure(l *history.Log) (last *history.Op) {
	began := slices.IndexFunc(l.Ops, func(op history.Op) bool { return op.Kind == history.Probe }) // earlier calls only waited for readiness
	for i := max(began, 0); i < len(l.Ops); i++ {
		op := &l.Ops[i]
		if op.Client == 0 && op.Process > 0 && op.Status != history.OK && (op.Status != history.Pending || last == nil) {
			last = op
		}
	}
	return last
}

func everWorked(l *history.Log, failed *history.Op) bool {
	return slices.ContainsFunc(l.Ops, func(op history.Op) bool {
		isDone := op.Kind == history.Operation && op.Name == opname.Done
		return op.Status == history.OK && (op.Kind == failed.Kind && callName(&op) == callName(failed) || isDone && failed.Name == opname.FinalRead)
	})
}

func callName(op *history.Op) string {
	switch {
	case op.Kind != history.Operation:
		return string(op.Kind)
	case op.Name == opname.FinalRead:
		return opname.Read
	case op.Name == opname.FinalTxn:
		return opname.Txn
	}
	return op.Name
}
