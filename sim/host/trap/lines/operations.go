package lines

import (
	"cmp"
	"strconv"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// caller is a thread of the program, by the name that its declarations give it.
type caller struct {
	// process is its number in the history. It gets a new one after an unknown outcome, because that operation may still
	// take effect, and a process has one operation at a time.
	process int
	call    *record.Call // that has not returned
}

func (r *Reader) caller(name string) *caller {
	if r.callers[name] == nil {
		r.lastProcess++
		r.callers[name] = &caller{process: r.lastProcess}
	}
	return r.callers[name]
}

func parseCall(a *arguments) record.Request {
	by := a.reader.caller(a.required())
	op := history.Op{Process: by.process}
	switch name := a.required(); name {
	case "get":
		op.Kind, op.Name = edn.RegisterRead, a.required()
	case "put":
		op.Kind, op.Name, op.Text = edn.RegisterWrite, a.required(), history.Abridge([]byte(a.all()))
		a.check(op.Text != "", "the value is missing")
	default:
		op.Kind, op.Name, op.Args = history.Operation, name, a.json()
	}
	a.check(by.call == nil, "the last call of that thread has not returned")
	if a.valid() {
		by.call = &record.Call{Op: op}
	}
	return by.call
}

func parseReturn(a *arguments) record.Request {
	name := a.required()
	status, known := map[string]history.Status{"ok": history.OK, "fail": history.Fail, "unknown": history.Unknown}[a.required()]
	a.check(known, "the outcome is not ok, fail or unknown")
	by := a.reader.caller(name)
	q := record.Return{Call: by.call, Status: status}
	switch {
	case q.Call == nil:
		a.check(false, "that thread has no call")
	case status != history.OK:
		q.Error = a.all()
	case q.Call.Op.Kind == edn.RegisterRead:
		q.Text = cmp.Or(history.Abridge([]byte(a.all())), "nil")
	case q.Call.Op.Kind == history.Operation:
		q.Result = a.json()
	}
	if !a.valid() {
		return nil
	}
	if by.call = nil; status == history.Unknown {
		delete(a.reader.callers, name)
	}
	return q
}

// parseDone reads a worker's report that it has done a job of the jobs workload.
func parseDone(a *arguments) record.Request {
	job := a.required()
	_, err := strconv.ParseUint(job, 10, 64)
	a.check(err == nil, "a job is the number that was submitted")
	args, _ := history.ToJSON(job) // a string always encodes
	return record.Instant{Op: history.Op{Kind: history.Operation, Name: "done", Args: args}}
}
