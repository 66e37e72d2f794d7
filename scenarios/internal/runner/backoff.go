package runner

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
)

// enableBackoff makes TCP back off, if the plan says so, and records while that keeps connections silent.
func (w *world) enableBackoff() {
	if !w.plan.TCPBackoff {
		return
	}
	w.sim.Net.BackOff(func(waiting bool) {
		w.backingOff = waiting
		kind := history.BackoffEnded
		if waiting {
			kind = history.BackoffBegan
		}
		w.log.Fact(history.Fact{Kind: kind, At: w.now()})
	})
}

// awaitRetransmissions ends the faults, and runs until no connection is silent because of them. No retransmission is
// delayed afterwards, so the settle time and every deadline that counts from the Healed fact begin on a network that works.
func (w *world) awaitRetransmissions() error {
	if !w.plan.TCPBackoff {
		return nil
	}
	err := w.advance(func() {
		w.sim.EndFaults()
		w.resumeRestarts()
	}, 0)
	if err == nil {
		err = w.passWhile(deployment.Forever, func() bool { return w.backingOff })
	}
	w.sim.Net.BackOff(nil)
	return err
}
