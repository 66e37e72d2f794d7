package lab

import (
	"fmt"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// maxEntries bounds a cache. A result that is dropped too early only costs its run.
const maxEntries = 512

// cache has the results of the purposes that may reuse one, also while their runs are under way.
type cache struct {
	mu      sync.Mutex
	entries []*entry // the most recently used last
}

type entry struct {
	key     key
	purpose trial.Purpose // that has used it last
	fresh   bool
	ahead   bool // see Runner.Begin
	result  func() (trial.Result, error)

	// These change when the run has ended.
	has   trial.Evidence
	exact bool
}

// key is all of a trial that can change its verdict or its digest. A purpose that reuses results has whole runs.
type key struct {
	scenario, source string
	keep             trial.Evidence
	mode             trial.Mode
	isolated         bool // results from before the isolation may be wrong
}

// changesRun is the evidence that is not only kept.
const changesRun = trial.Sample | trial.FullObservation | trial.ProcessSites

func (r *Runner) keyOf(t trial.Trial) key {
	k := key{scenario: t.Of.Key(), keep: t.Keep & changesRun, mode: t.Mode, isolated: r.Isolation(t.Of.Key()) != nil}
	k.source = string(t.Plan)
	if t.Plan == nil { // only the tries of roots are reused, and their run names their plan
		k.source = fmt.Sprint(t.Try.Run)
	}
	return k
}

// find returns the latest entry that has all that a trial asks for, or nil. The caller holds c.mu.
func (c *cache) find(t trial.Trial, k key) *entry {
	for _, e := range slices.Backward(c.entries) {
		if e.key == k && e.has.Has(t.Keep) && (e.fresh || !needsNewProcess(t)) {
			return e
		}
	}
	return nil
}

// entryFor returns the function that gives the result of a trial. It makes the run, unless an earlier one may answer.
func (r *Runner) entryFor(t trial.Trial, ahead bool) func() (trial.Result, error) {
	reuse, c := t.Purpose.Reuse, r.cache
	if reuse == trial.NoReuse {
		return func() (trial.Result, error) { return r.perform(t) }
	}
	k := r.keyOf(t)
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.find(t, k)
	if mayAnswer := e != nil && (reuse == trial.Always || e.exact || e.ahead); !mayAnswer {
		e = &entry{key: k, fresh: needsNewProcess(t), ahead: ahead, has: t.Keep, exact: t.Of.Exact}
		e.result = sync.OnceValues(func() (trial.Result, error) {
			x, err := r.perform(t)
			c.settle(e, x, err)
			return x, err
		})
	}
	e.purpose = t.Purpose
	c.entries = append(slices.DeleteFunc(c.entries, func(old *entry) bool { return old == e }), e)
	c.entries = slices.Delete(c.entries, 0, max(0, len(c.entries)-maxEntries))
	return e.result
}

// settle notes what a run has kept. It drops one without a result, which another attempt may get.
func (c *cache) settle(e *entry, x trial.Result, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		c.entries = slices.DeleteFunc(c.entries, func(old *entry) bool { return old == e })
		return
	}
	e.exact = x.Outcome.Exact
	if e.has &^= trial.History; x.Outcome.History != nil { // a lost worker leaves none, and a failure may keep its own
		e.has |= trial.History | trial.HistoryOfFailure
	}
}

// Begin starts a trial that the caller will probably ask for, on an idle worker. Nothing is charged until it does.
func (r *Runner) Begin(t trial.Trial, running *sync.WaitGroup) {
	if r.refusal(t) == nil {
		result := r.entryFor(t, true)
		running.Go(func() { _, _ = result() }) // Run returns both
	}
}

// Recall returns the result of a trial that was run or begun. Otherwise the result is empty.
func (r *Runner) Recall(t trial.Trial) (x trial.Result) {
	k := r.keyOf(t)
	r.cache.mu.Lock()
	e := r.cache.find(t, k)
	r.cache.mu.Unlock()
	if e != nil {
		x, _ = e.result() // whoever has asked for the trial gets the error
	}
	return x
}

// Forget drops the results that a purpose has used last. Histories take much memory.
func (r *Runner) Forget(p trial.Purpose) {
	r.cache.mu.Lock()
	defer r.cache.mu.Unlock()
	r.cache.entries = slices.DeleteFunc(r.cache.entries, func(e *entry) bool { return e.purpose == p })
}
