package record

import (
	"cmp"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Call records the start of an operation that the program defines itself. The recorder sets
// Op.Client. Hold does not delay it: an operation is no claim that another process could contradict.
type Call struct {
	Op     history.Op
	handle history.Handle
}

func (c *Call) apply(r *Recorder) {
	if !r.closed {
		c.Op.Client = r.cfg.Client
		if c.Op.Process == AnyProcess {
			c.Op.Process = r.assigned.take(c)
		}
		c.handle = r.cfg.Log.Call(r.cfg.Kernel.Now(), c.Op)
	}
}

// Return records the outcome of a Call, at most once. Empty fields keep the values of the call.
type Return struct {
	Call   *Call
	Status history.Status
	Text   string
	Result history.JSON
	Error  string
	Server int // that answered, or 0
}

func (q Return) apply(r *Recorder) {
	if r.closed {
		return
	}
	if q.Status != history.Unknown {
		r.assigned.release(q.Call)
	}
	r.cfg.Log.Return(q.Call.handle, r.cfg.Kernel.Now(), q.Status, func(op *history.Op) {
		op.Text, op.Result, op.Error = cmp.Or(q.Text, op.Text), cmp.Or(q.Result, op.Result), cmp.Or(q.Error, op.Error)
		op.Server = q.Server
		r.fold(op)
	})
}

// Instant records an operation that takes no time, and succeeds.
type Instant struct{ Op history.Op }

func (q Instant) apply(r *Recorder) {
	call := &Call{Op: q.Op}
	call.apply(r)
	Return{Call: call, Status: history.OK}.apply(r)
}

// fold adds the outcome of an operation to the digest.
func (r *Recorder) fold(op *history.Op) {
	r.cfg.Kernel.Fold(rng.Mix(rng.HashString(string(op.Kind)+string(op.Status)+op.Name+op.Error), uint64(op.Client)^uint64(op.Token)<<8))
}
