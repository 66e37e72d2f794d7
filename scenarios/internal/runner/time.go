package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
)

// recoveryStep is how often a wait looks at its condition.
const recoveryStep = 100 * time.Millisecond

func (w *world) now() clock.Instant { return w.sim.Kernel.Now() }

// pass lets virtual time pass. It returns deployment.ErrStopped if the kernel is stopped before or during that time, so a
// wait needs no other test for a stop.
func (w *world) pass(d time.Duration) error { return w.advance(func() {}, d) }

// advance calls begin, and then is pass.
func (w *world) advance(begin func(), d time.Duration) error {
	return w.try(func() error {
		begin()
		return w.sim.Kernel.Run(w.now().Add(d))
	})
}

// try runs a step, unless the kernel is stopped. A failed assertion of the servers becomes its error. Any other panic is a
// bug of the simulator, and is not caught.
func (w *world) try(s step) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case invariant.Violation:
			err = v
		default:
			panic(v)
		}
	}()
	if !w.sim.Kernel.Stopped() {
		err = s()
	}
	if err == nil && w.sim.Kernel.Stopped() {
		return deployment.ErrStopped
	}
	return err
}

// passWhile runs while a condition holds, up to a limit.
func (w *world) passWhile(limit time.Duration, holds func() bool) (err error) {
	for ; limit > 0 && err == nil && holds(); limit -= recoveryStep {
		err = w.pass(recoveryStep)
	}
	return err
}

// passUntil lets time pass in growing steps. It takes at least one, so that done is asked only while all programs are blocked.
func (w *world) passUntil(done func() bool, limit time.Duration) error {
	for step := time.Millisecond; limit > 0; step *= 2 {
		if err := w.pass(min(step, limit)); err != nil || done() {
			return err
		}
		limit -= step
	}
	return nil
}
