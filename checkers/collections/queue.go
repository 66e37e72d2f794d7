package collections

import (
	"strconv"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Queue checks that every acknowledged value is delivered at least once, and no other. Without acks, each dequeue of
// unknown outcome may have removed one value.
func Queue(acks bool) checkers.Checker {
	return queueRules.checker(func(e *checkers.Evidence, r *checkers.Result, all writes) {
		var delivered []string
		for _, op := range succeeded(e, opname.Dequeue) {
			if v := decode[string](r, op.Result); v != "" {
				all.checkWritten(r, op, v)
				delivered = append(delivered, v)
			}
		}
		doubtful := 0
		for i := range e.Ops {
			if op := &e.Ops[i]; !acks && opname.Is(op, opname.Dequeue) && op.Status != history.OK && op.Status != history.Fail {
				doubtful++
			}
		}
		if final := deciding(e, opname.Dequeue); final != nil {
			all.checkKept(r, final, delivered, doubtful)
		}
	})
}

// FIFO checks that the queue is linearizable: each value is delivered once, and in order.
func FIFO() checkers.Checker { return fifo{linear.Queue()} }

// fifo gives the monitor of the queue recipes a history in their terms. The workload cannot record that itself, because
// a take is a history.Acquire, which the lock checkers of every cluster would read as a lock.
type fifo struct{ checkers.Checker }

func (f fifo) Check(l *history.Log) outcome.Check {
	translated := &history.Log{Facts: l.Facts, End: l.End}
	for _, op := range l.Ops {
		switch op.Path = "/queue"; {
		case opname.Is(&op, opname.Enqueue):
			op.Kind, op.Name, op.Value = history.Recipe, "put", number(op.Args)
		case !opname.Is(&op, opname.Dequeue):
			continue
		case op.Result == `""`:
			op.Kind, op.Name = history.Recipe, "empty"
		default:
			op.Kind, op.Value = history.Acquire, number(op.Result)
		}
		translated.Ops = append(translated.Ops, op)
	}
	return f.Checker.Check(translated)
}

// number returns 0, which is never written, for a value that is no number.
func number(value history.JSON) int64 {
	var text string
	if value.Decode(&text) != nil {
		return 0
	}
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}
