package gotest

import (
	"context"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"testing"
	"time"
)

// watched is the test of this process. A worker executes one test, and one run at a time.
var watched struct {
	t       *testing.T
	lineage []*Test
	run     atomic.Pointer[Run]
	began   time.Time // of the current run, on the virtual clock
}

// Watch makes every later run of this process take the cleanups of a test, which must not return before Resume.
func Watch(t *testing.T, lineage []*Test) {
	watched.t, watched.lineage = t, lineage
	for _, test := range lineage {
		if test.ownCtx, test.ownCleanups = *test.ctx, test.takeCleanups(); test.ownCtx != nil {
			test.ownCtx.Done() // it makes its channel on first use, which must not be in the bubble of one run
		}
	}
}

// Resume lets the watched test go on as if its runs had neither failed nor logged. When its outermost test has run its cleanups,
// ended is called with what they all have logged since.
func Resume(ended func(failed bool, log string)) {
	watched.run.Store(nil)
	for _, t := range watched.lineage {
		*t.ctx, *t.cleanups, *t.failed, *t.output, t.read = t.ownCtx, t.ownCleanups, false, nil, 0
	}
	outermost := watched.lineage[max(0, len(watched.lineage)-2)] // the last is the root of all tests
	*outermost.cleanups = slices.Insert(*outermost.cleanups, 0, func() { ended(outermost.Failed(), outermost.Unread()) })
}

// Run has the cleanups of one run. Its methods are for the simulator's driver. A nil Run has no cleanups.
type Run struct {
	cancel context.CancelFunc // ends t.Context()
	// pending has the cleanups of each test of the lineage, oldest first. Programs append under that test's mutex,
	// and the driver uses them while all programs are blocked.
	pending [][]*Cleanup
}

// Cleanup is one function that a program gave to t.Cleanup.
type Cleanup struct {
	f     func()
	owner Owner
	done  atomic.Bool
}

// Owner is the process that registered a cleanup. Only tier B knows it, so the functions are nil in tier A.
type Owner struct {
	Server bool
	Killed func() bool
	Enter  func() // makes the calling goroutine one of the process
}

// Begin gives the test a new context for a run. It returns nil if no test is watched, or the run is to have no cleanups.
func Begin(withCleanups bool) *Run {
	if watched.t == nil {
		return nil
	}
	watched.began = time.Now()
	ctx, cancel := context.WithCancel(context.Background())
	r := &Run{cancel: cancel, pending: make([][]*Cleanup, len(watched.lineage))}
	for _, t := range watched.lineage {
		*t.ctx = ctx
		t.takeCleanups() // they belong to an earlier run
	}
	if !withCleanups {
		r = nil
	}
	watched.run.Store(r)
	return r
}

// Elapsed returns the virtual time of the current run. It is for the simulator's driver.
func Elapsed() time.Duration { return time.Since(watched.began) }

// Claim takes a cleanup whose owner is known, and reports whether it belongs to the run. The caller holds the mutex of the test.
func Claim(test string, f func(), owner Owner) bool {
	r := watched.run.Load()
	i := slices.IndexFunc(watched.lineage, func(t *Test) bool { return *t.name == test })
	if r == nil || i < 0 {
		return false
	}
	r.pending[i] = append(r.pending[i], &Cleanup{f: f, owner: owner})
	return true
}

// ClientsStart assigns the unclaimed cleanups so far to the servers.
func (r *Run) ClientsStart() {
	if r != nil {
		r.collect(true)
	}
}

func (r *Run) collect(ofServers bool) {
	for i, t := range watched.lineage {
		for _, f := range t.takeCleanups() {
			r.pending[i] = append(r.pending[i], &Cleanup{f: f, owner: Owner{Server: ofServers}})
		}
	}
}

// Next removes and returns the latest cleanup of the servers, or of the clients, or nil if there is none.
// A killed process runs no cleanups, as it runs no deferred calls.
func (r *Run) Next(ofServers bool) *Cleanup {
	if r == nil {
		return nil
	}
	r.collect(ofServers)
	for test, pending := range r.pending {
		for i, c := range slices.Backward(pending) {
			killed := c.owner.Killed != nil && c.owner.Killed()
			if c.owner.Server == ofServers && !killed {
				r.pending[test] = slices.Delete(pending, i, i+1)
				return c
			}
		}
	}
	return nil
}

// Start runs a cleanup on a new goroutine. As in package testing, t.Context() ends first.
func (r *Run) Start(c *Cleanup) {
	go func() {
		defer c.done.Store(true) // also after t.FailNow
		defer func() {
			if v := recover(); v != nil {
				watched.t.Errorf("a function given to t.Cleanup panicked: %v\n%s", v, debug.Stack())
			}
		}()
		if c.owner.Enter != nil {
			c.owner.Enter()
		}
		r.cancel()
		c.f()
	}()
}

// Done reports whether the cleanup has ended.
func (c *Cleanup) Done() bool { return c.done.Load() }

// Overdue fails the test because the cleanup has not ended.
func (*Cleanup) Overdue(waited time.Duration) {
	watched.t.Errorf("a function given to t.Cleanup has not returned after %v of virtual time", waited)
}

// Finish runs all cleanups of a client that is a process, one at a time, on its own clock.
func (r *Run) Finish(patience time.Duration) {
	for c := r.Next(false); c != nil; c = r.Next(false) {
		r.Start(c)
		began := time.Now()
		for pause := time.Microsecond; !c.Done() && time.Since(began) < patience; pause *= 2 {
			time.Sleep(min(pause, patience-time.Since(began)))
		}
		if !c.Done() {
			c.Overdue(patience)
		}
	}
}
