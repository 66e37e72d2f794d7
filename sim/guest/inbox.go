package guest

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/clock/kernel"
)

// inbox collects what programs ask for while they run. It is the only way from a program
// to the kernel.
type inbox struct {
	mu     sync.Mutex // held for a few instructions, never across anything that blocks
	calls  []call
	asleep bool          // the driver waits for time to pass
	kick   chan struct{} // wakes it
	count  atomic.Int64  // calls at this instant
	err    error         // the first reason to end the run
	flood  []goroutine   // the callers just before the limit of calls at one instant

	// pending is set while there is a call or an error. The driver reads it after every event, without mu.
	pending atomic.Bool
}

// call is a request and its sender.
type call struct {
	process *Process
	conn    uint64 // of the process; 0 is the process itself
	request request
	from    *deepCallers // of a request of the process itself, if call sites are collected
}

// offer adds a call, unless there were too many at this instant. It never blocks.
func (in *inbox) offer(p *Process, conn uint64, r request) bool {
	forgetReadings() // a loop that makes calls is no mere poll, and must reach the limit
	c := call{process: p, conn: conn, request: r}
	if conn == 0 {
		c.from = p.b.sites.here()
	}
	in.mu.Lock()
	left := kernel.MaxPerInstant - in.count.Add(1)
	flood := left < 0
	if left < loopSamples && in.err == nil {
		in.sampleFlood(p, flood)
	}
	if !flood {
		in.calls = append(in.calls, c)
	}
	in.rouse()
	in.mu.Unlock()
	return !flood
}

// sampleFlood keeps the stacks of the last calls before the limit, and ends the run at the first call over it.
func (in *inbox) sampleFlood(p *Process, over bool) {
	g := thisGoroutine()
	if in.flood = append(in.flood, g); !over {
		return
	}
	var stacks [][]frame
	for _, h := range in.flood {
		if h.id == g.id {
			stacks = append(stacks, h.frames)
		}
	}
	in.err = &StuckError{
		Loop:   &Loop{p.spec.Index, loopIn(stacks)},
		Report: fmt.Sprintf("more than %d calls at the single instant %v, the last by %s: it retries without waiting; add a back-off", kernel.MaxPerInstant, p.b.now(), p.spec.Name),
	}
}

// callers returns the process of each call that waits.
func (in *inbox) callers() (all []*Process) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, c := range in.calls {
		all = append(all, c.process)
	}
	return all
}

func (in *inbox) rouse() {
	in.pending.Store(true)
	if in.asleep {
		in.asleep = false
		in.kick <- struct{}{}
	}
}

// fail ends the run.
func (in *inbox) fail(err error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.err == nil {
		in.err = err
	}
	in.rouse()
}

func (in *inbox) trouble() error {
	if !in.pending.Load() {
		return nil
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.err
}

// take removes all calls, sorted by process and connection; the order within one
// connection is the program's own.
func (in *inbox) take() []call {
	if !in.pending.Load() {
		return nil
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	calls := in.calls
	in.calls = nil
	in.pending.Store(in.err != nil)
	slices.SortStableFunc(calls, func(a, b call) int {
		return cmp.Or(cmp.Compare(a.process.spec.Index, b.process.spec.Index), cmp.Compare(a.conn, b.conn))
	})
	return calls
}

// sleep says that the driver is about to wait. It reports false if it must not.
func (in *inbox) sleep() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.asleep = len(in.calls) == 0
	return in.asleep
}

// wake says that it no longer waits, and whether time has passed.
func (in *inbox) wake(passed bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if len(in.kick) > 0 { // a call came at the instant at which the timer fired
		<-in.kick
	}
	in.asleep = false
	if passed {
		in.newInstant()
	}
}

// newInstant restarts the count of calls.
func (in *inbox) newInstant() {
	if in.count.Load() != 0 {
		in.count.Store(0)
	}
}
