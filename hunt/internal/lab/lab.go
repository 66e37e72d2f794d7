package lab

import (
	"context"
	"io"
	"sync"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Workers starts processes and carries requests. All methods are safe for concurrent use.
type Workers interface {
	Size() int
	// Carry makes exactly the run that is ordered. A worker that crashes or hangs gives a result, and no error.
	Carry(trial.Order) (trial.Result, error)
	// Abort makes all runs end as crashes.
	Abort()
	Aborted() bool
	// Audits reports whether runs are to be compared with those of new processes. That is pointless after Abort.
	Audits() bool
	Notices() io.Writer
}

// Lab is what the runs on one set of workers have shown, in all its hunts.
type Lab struct {
	Workers

	drawing sync.Mutex // the functions with which a test draws need not be safe for concurrent use

	mu       sync.Mutex
	audits   map[string]*audit // by scenario
	activity Activity
	// loops are the signatures of the busy loops so far. The watchdog takes seconds to tell one from a long computation.
	// Later runs report a known one at once, so that shrinking and replaying it are affordable.
	loops []string
	seeds []trial.Trial // nil unless they are recorded
}

// New returns a lab that knows nothing yet.
func New(w Workers) *Lab {
	l := &Lab{Workers: w, audits: map[string]*audit{}}
	l.activity.ByPurpose, l.activity.unshared = map[string]int{}, map[string]int{}
	return l
}

// Runner returns one with an empty cache. When ctx ends, it begins only the trials that the table allows.
func (l *Lab) Runner(ctx context.Context) *Runner {
	return &Runner{Lab: l, ctx: ctx, cache: &cache{}}
}

// Adopt takes over the pending audits and the counts of a lab whose worker has joined these. No run may be under way.
func (l *Lab) Adopt(other *Lab) {
	l.audits, other.audits = other.audits, l.audits
	l.activity.ByPurpose, other.activity.ByPurpose = other.activity.ByPurpose, l.activity.ByPurpose
}
