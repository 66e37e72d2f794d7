package guest

import (
	"cmp"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Begin records the call of an operation that the program defines, such as a read of a replicated register, for
// custom checkers (zootest.Judge). Call end to record its outcome; without that, the operation may take effect at
// any later time.
//
// A process of a history has one operation at a time. Give each concurrent goroutine its own Op.Process, and take a
// new one after an unknown outcome.
func (p *Process) Begin(op history.Op) (end func(s history.Status, text string)) {
	call := &record.Call{Op: op}
	p.recordNow(call)
	return func(s history.Status, text string) {
		p.recordNow(record.Return{Call: call, Status: s, Text: text})
	}
}

// Invoke is Begin for an operation with JSON arguments and a JSON result. Its Kind defaults to history.Operation.
func (p *Process) Invoke(op history.Op) (end func(s history.Status, result history.JSON, err error)) {
	op.Kind, op.Result = cmp.Or(op.Kind, history.Operation), ""
	call := &record.Call{Op: op}
	p.recordNow(call)
	return func(s history.Status, result history.JSON, err error) {
		r := record.Return{Call: call, Status: s, Result: result}
		if err != nil {
			r.Error = err.Error()
		}
		p.recordNow(r)
	}
}
