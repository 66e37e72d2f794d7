package zootest

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// workloadState is what the processes of one run share. It survives their restarts.
type workloadState struct {
	*workload.Run         // which the simulator reads too
	key           rng.Key // of the choices that hold for all callers
	attempts      int     // of the final read
	engine        engineState
}

// workloadMu guards every workloadState. No fault stops a goroutine at a package-level mutex, and its holder does not block.
var workloadMu sync.Mutex

func withState[T any](p *Process, use func(*workloadState) T) T {
	s := Shared[workloadState](p)
	workloadMu.Lock()
	defer workloadMu.Unlock()
	if s.Run == nil {
		s.Run, s.key = Shared[workload.Run](p), p.Seed().Of("workload")
	}
	return use(s)
}

func updateState(p *Process, update func(*workloadState)) {
	withState(p, func(s *workloadState) bool { update(s); return true })
}

// caller implements workload.Caller for one goroutine.
type caller struct {
	run     workload.Run
	mix     workload.Mix
	chosen  []workload.Choice // that it has not begun
	p       *Process
	conn    *connection // nil while it has none
	random  *rand.Rand
	process int // in the history

	began        time.Duration
	transactions int // that it has run
	// blocking is what the workload has asked for last. It returns what follows it, or nil.
	blocking func() (then func())
}

func (w workloadRun) newCaller(p *Process) *caller {
	by := &caller{p: p, began: p.Elapsed()}
	updateState(p, func(s *workloadState) {
		s.Workload, s.Times = w.workload.describe(), w.times
		s.Source.Shape = transactions.DrawShape(s.key)
		by.run, by.mix = *s.Run, s.DrawMix(s.key, workload.EvenTurns(w.duration))
	})
	by.renumber()
	by.random = chance(p.Seed().Of("caller").Int(uint64(by.process)))
	return by
}

func (by *caller) renumber() { by.process = withState(by.p, (*workloadState).NewProcess) }

// drive runs a loop of package workload to its end. The loop holds workloadMu, and what it asks for runs without it.
func (by *caller) drive(loop func()) {
	for loop != nil {
		by.blocking = func() func() { return nil }
		updateState(by.p, func(*workloadState) { loop() })
		loop = by.blocking()
	}
}

func (by *caller) Now() time.Duration { return by.p.Elapsed() }

func (by *caller) Sleep(d time.Duration, then func()) {
	by.blocking = func() func() {
		if d > 0 {
			time.Sleep(d)
		}
		return then
	}
}

func (by *caller) Call(call workload.Call, then func(workload.Reply, error)) {
	call = by.run.Begin(call)
	by.blocking = func() func() {
		reply, err := by.call(call)
		return func() { then(reply, err) }
	}
}

// call records one operation. Its context does not end with the faults: that would only add an unknown outcome.
func (by *caller) call(call workload.Call) (workload.Reply, error) {
	ctx, cancel := context.WithTimeout(context.Background(), by.run.Times.Limit(call))
	defer cancel()
	end := by.begin(call)
	reply, err := by.conn.do(ctx, call)
	o := by.run.Outcome(call, reply, err)
	end(o, err)
	updateState(by.p, func(s *workloadState) { s.End(call, reply, o.Status) })
	if o.Status == history.Unknown {
		by.renumber()
	}
	return reply, err
}

func (by *caller) begin(call workload.Call) func(workload.Outcome, error) {
	op := call.Op()
	op.Process = by.process
	if op.Kind == edn.RegisterRead {
		end := by.p.Begin(op)
		return func(o workload.Outcome, _ error) { end(o.Status, o.Text) }
	}
	end := by.p.Invoke(op)
	return func(o workload.Outcome, err error) { end(o.Status, o.Result, err) }
}
