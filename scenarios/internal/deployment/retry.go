package deployment

import (
	"cmp"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// attemptResult is how one attempt of a readiness check has ended.
type attemptResult int

const (
	attemptFailed attemptResult = iota
	attemptTimedOut
	attemptSucceeded
)

func succeededIf(ok bool) attemptResult {
	if ok {
		return attemptSucceeded
	}
	return attemptFailed
}

// retries are the limits within which a check is repeated. The instants of its attempts are part of a run's digest.
type retries struct {
	// timeout is that of the first attempt, or 0 for none. A check that exceeds it may only be slow, so it then doubles, up
	// to maxTimeout if that is set.
	timeout, maxTimeout time.Duration
	// pause grows with the time until the end of the last attempt, or with pauseFromStart until its start.
	pause          supervisor.Backoff
	pauseFromStart bool
	// exhausted reports whether the attempt that began at an instant was the last. It is asked before the pause, or with
	// pausesFirst after it.
	exhausted   func(began clock.Instant) bool
	pausesFirst bool
}

// startRetries returns the limits of a check during a start.
func (s *starter) startRetries() retries {
	return retries{pause: s.d.policy().StartPause, exhausted: func(clock.Instant) bool { return s.hopeless() }}
}

// retry repeats a check until it succeeds or its retries are exhausted.
func (d *Deployment) retry(r retries, attempt func(timeout time.Duration) (attemptResult, error)) (succeeded bool, err error) {
	for since := d.now(); ; {
		began := d.now()
		switch result, err := attempt(r.timeout); {
		case err != nil:
			return false, err
		case result == attemptSucceeded:
			return true, nil
		case result == attemptTimedOut:
			r.timeout = min(2*r.timeout, cmp.Or(r.maxTimeout, Forever))
		}
		if !r.pausesFirst && r.exhausted(began) {
			return false, nil
		}
		waited := d.now().Sub(since)
		if r.pauseFromStart {
			waited = began.Sub(since)
		}
		if err := d.world.Pass(r.pause.After(waited)); err != nil {
			return false, err
		}
		if r.pausesFirst && r.exhausted(began) {
			return false, nil
		}
	}
}
