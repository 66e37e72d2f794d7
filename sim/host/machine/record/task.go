package record

import "slices"

// Step is the work of a Task: a step of a lock (Acquiring, Acquired, AcquireFailed, Phantom,
// Releasing, Released, ReleaseFailed) or an Access.
type Step interface{ start(*Recorder) }

// Task is a request that the program must wait for. The tasks of a process run in order and one at
// a time, because a client does one thing at a time in a history.
type Task struct {
	Step Step
	// Thread identifies the thread or goroutine that asks. It is 0 if that is unknown. Only its equality with another is recorded.
	Thread uint64
	// Done, if set, is called once when the task has completed. That may be before Do returns.
	// It must not call the recorder.
	Done func()

	// The results, valid once Done has been called.
	Outcome Outcome
	Value   int64 // of the counter, after an Access
	Err     error // what Access.Apply returned

	delayed bool // it had to wait for its turn, or for the end of an isolation
}

// Outcome says how a task ended.
type Outcome int

// The outcomes.
const (
	RunOver    Outcome = iota // the run ended first
	Completed                 // it took effect, unless Task.Err is set
	StaleToken                // the resource has seen a greater fencing token
	Canceled                  // by Cancel; a write may still take effect
)

// tasks is the queue of a process's tasks.
type tasks struct {
	queue   []*Task
	running *Task // an access whose answer has not arrived
	holds   int   // how many faults isolate the process
}

func (t *Task) apply(r *Recorder) {
	r.tasks.queue = append(r.tasks.queue, t)
	r.proceed()
	t.delayed = true // this matters only if it is still queued
}

func (t *Task) complete() {
	if t.Done != nil {
		t.Done()
	}
}

// Cancel ends a task early. It does nothing if the task has completed.
type Cancel struct{ Task *Task }

func (c Cancel) apply(r *Recorder) {
	q, t := &r.tasks, c.Task
	if i := slices.Index(q.queue, t); i >= 0 {
		q.queue, t.Outcome = slices.Delete(q.queue, i, i+1), Canceled
		t.complete()
	} else if q.running == t && r.live() {
		r.client.abandon()
		t.Outcome = Canceled
		q.finish()
		r.proceed()
	}
}

// proceed runs tasks until one has to wait.
func (r *Recorder) proceed() {
	q := &r.tasks
	for len(q.queue) > 0 && q.running == nil {
		t := q.queue[0]
		_, remote := t.Step.(Access)
		if !r.closed && (r.killed || !remote && q.holds > 0 && !r.isDisconnected()) {
			return
		}
		q.queue, q.running = q.queue[1:], t
		if r.closed {
			q.finish()
			continue
		}
		if t.Step.start(r); !remote {
			t.Outcome = Completed
			q.finish()
		}
	}
}

func (q *tasks) finish() {
	t := q.running
	q.running = nil
	t.complete()
}

// Hold delays the steps of the lock while the process is isolated, which stands in for a pause. The network delays its accesses.
// A step that follows a disconnect is not delayed: a holder that lets go in time must not count as one. Holds nest.
func (r *Recorder) Hold() { r.tasks.holds++ }

// Unhold lifts one Hold. After the last, the delayed steps take effect.
func (r *Recorder) Unhold() {
	if r.tasks.holds == 0 {
		panic("record: " + r.cfg.Name + " is unheld more often than held")
	}
	r.tasks.holds--
	r.proceed()
}
