package transactions

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Checker checks the transactions of a run at a level.
func Checker(level isolation.Level) checkers.Checker { return checker{level} }

type checker struct{ level isolation.Level }

func (checker) Name() string { return opname.Isolation }

func (c checker) Check(l *history.Log) outcome.Check {
	r, err := runOf(l)
	var found *isolation.Report
	if err == nil {
		found, err = isolation.Check(r.History)
	}
	if err != nil {
		return undecided(err.Error())
	}
	if reason := r.misfit(found); reason != "" {
		return undecided(reason)
	}
	check := r.Judge(c.level, found)
	if lost, ok := r.lostAppends(); ok {
		check.Findings = append(check.Findings, lost)
	}
	if len(check.Findings) > 0 {
		check.Reason = ""
	} else if found.Overlapped == 0 {
		check.Reason = "no two committed transactions overlapped, so their isolation was not put to the test" + r.lastError
	}
	check.Settle()
	return check
}

func undecided(reason string) outcome.Check {
	return outcome.Check{Name: opname.Isolation, Verdict: outcome.Unknown, Reason: reason, Findings: []outcome.Finding{}}
}

// run is the transactions of a history.
type run struct {
	Recorded
	ops       []*history.Op // one for each transaction
	recovered bool          // the final read was completed
	lastError string        // the end of a reason, or ""
}

func runOf(l *history.Log) (*run, error) {
	r := &run{Recorded: Recorded{History: &isolation.History{}}}
	r.Origin = func(txn int) (uint64, string) {
		op := r.ops[txn]
		return op.Call, fmt.Sprintf("%s, began at %s", l.HostName(op.Client), op.CallAt)
	}
	for i := range l.Ops {
		op := &l.Ops[i]
		r.recovered = r.recovered || op.Kind == history.Probe && op.Status == history.OK
		if !opname.Is(op, opname.Txn, opname.FinalTxn) {
			continue
		}
		t, err := transactionOf(op)
		if err != nil {
			return nil, fmt.Errorf("the transaction at %s: %w", op.CallAt, err)
		}
		if r.Txns, r.ops = append(r.Txns, t), append(r.ops, op); op.Error != "" {
			r.lastError = "; the last error was: " + op.Error
		}
	}
	return r, nil
}

func transactionOf(op *history.Op) (listappend.Txn, error) {
	t := listappend.Txn{Start: op.Call, End: op.Return}
	var steps []Step
	if err := op.Args.Decode(&steps); err != nil {
		return t, err
	}
	lists := make([][]int, Reads(steps))
	switch op.Status {
	case history.Fail:
		t.Status = listappend.Aborted
	case history.OK:
		t.Status = listappend.Committed
		if err := op.Result.Decode(&lists); err != nil || len(lists) != Reads(steps) {
			return t, cmp.Or(err, fmt.Errorf("it has %d reads and %d results", Reads(steps), len(lists)))
		}
	}
	for _, s := range steps {
		switch s.Op {
		case Append:
			t.Steps = append(t.Steps, listappend.Step{Append: true, Key: s.Key, Value: s.Value})
		case Read:
			t.Steps, lists = append(t.Steps, listappend.Step{Key: s.Key, List: lists[0]}), lists[1:]
		}
	}
	return t, nil
}

// misfit says why the anomalies of a run would tell more about its driver than about the system, or returns "".
func (r *run) misfit(found *isolation.Report) string {
	hasValue := func(t listappend.Txn) bool {
		return slices.ContainsFunc(t.Steps, func(s listappend.Step) bool { return len(s.List) > 0 })
	}
	switch {
	case found.Committed == 0:
		return "no transaction committed" + r.lastError
	case !slices.ContainsFunc(r.Txns, hasValue):
		return "every read returned an empty list; check that appends and reads use the same table and key, and that the transaction commits" + r.lastError
	}
	return ""
}

// lostAppends reports the committed appends that no final read has. That read is repeated while a replica may still be catching
// up, so only a complete one proves a loss.
func (r *run) lostAppends() (f outcome.Finding, found bool) {
	lastRead, seen := map[int]int{}, map[[2]int]bool{}
	for i, t := range r.Txns {
		for _, s := range t.Steps {
			if r.recovered && r.ops[i].Name == opname.FinalTxn && t.Status == listappend.Committed {
				lastRead[s.Key] = i
				for _, v := range s.List {
					seen[[2]int{s.Key, v}] = true
				}
			}
		}
	}
	lost, writer, first := 0, 0, listappend.Step{}
	for i, t := range r.Txns {
		for _, s := range t.Steps {
			read, isRead := lastRead[s.Key]
			if !s.Append || t.Status != listappend.Committed || !isRead || t.End > r.Txns[read].Start || seen[[2]int{s.Key, s.Value}] {
				continue
			}
			if lost++; lost == 1 {
				writer, first = i, s
			}
		}
	}
	if lost == 0 {
		return f, false
	}
	f = r.finding(lostRule, lostShape, isolation.Anomaly{Txns: []int{writer, lastRead[first.Key]}, Keys: []int{first.Key}})
	f.Message = fmt.Sprintf("T1 appended %d to key %d and committed, but the final read T2 lacks it; committed appends that are lost: %d", first.Value, first.Key, lost)
	return f, true
}
