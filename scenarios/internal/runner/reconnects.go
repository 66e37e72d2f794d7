package runner

import (
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
)

// reconnecting returns the clients that still fail to connect although the service is back, and may yet recover.
func (w *world) reconnecting() []int {
	if w.plan.Rules.ShortPatience || !w.awaitsProgress() {
		return nil
	}
	return guestchecks.Reconnecting(w.look().sorted, w.now(), w.patienceWith(w.longBackoff()))
}

// awaitReconnects lets those run on. A program may replace a client that has been without a session for some time.
func (w *world) awaitReconnects() error {
	const longestStep = 30 * time.Second
	for since := w.now(); len(w.reconnecting()) > 0; {
		if err := w.pass(min(max(awaitStep, w.now().Sub(since)/2), longestStep)); err != nil {
			return err
		}
	}
	return nil
}
