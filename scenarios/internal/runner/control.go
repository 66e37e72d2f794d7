package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
)

// reviveKilled is the control run of Options.ReviveKilled. It comes late enough that the run has failed to recover by itself.
func (w *world) reviveKilled() {
	if w.options.ReviveKilled && w.bubble != nil {
		w.bubble.ReviveKilled(w.now().Add(min(w.scenario.Settle/4, 10*time.Second)))
	}
}

// eraseData is the control run of Options.EraseData. It stops the kernel, because no rule holds for such a run.
func (w *world) eraseData() error {
	w.deployment.EraseData(w.eraseGoServers)
	w.sim.Kernel.Stop()
	return deployment.ErrStopped
}

// eraseGoServers is the control run of a workload in Go.
func (w *world) eraseGoServers() error {
	for _, g := range w.guests {
		g.Stop()
	}
	if err := w.pass(w.deployment.Workload().Times.Timeout); err != nil {
		return err
	}
	err := w.advance(func() {
		for i, g := range w.guestServers {
			w.sim.Erase(len(w.sim.Servers()) + i + 1)
			g.begin()
		}
		w.guestProbe.Start(nil)
	}, 0)
	if err != nil {
		return err
	}
	return w.awaitRecovery()
}

// compareDigests runs the plan a second time.
func (w *world) compareDigests() error {
	if w.options.Repeat() != w.digest() {
		return invariant.Violation{Sentence: "two runs of one plan have the same events"}
	}
	return nil
}
