package runner

import (
	"slices"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
)

// flowStep is the least time between two looks at the history. Most runs need one such step.
const flowStep = 3 * awaitStep

// awaitsFlows reports whether the run has yet to wait for barriers or queues. All clients must run until then, because a late
// party or an idle consumer has declared nothing.
func (w *world) awaitsFlows() bool {
	begins := func(f history.Fact) bool {
		return f.Kind == history.DeclaredArrived || f.Kind == history.DeclaredEnqueuing || f.Kind == history.DeclaredEnqueued
	}
	ends := func(f history.Fact) bool { return f.Kind == history.FlowsAwaited }
	return slices.ContainsFunc(w.Log.Facts, begins) && !slices.ContainsFunc(w.Log.Facts, ends)
}

// awaitFlows lets the programs run on until their barriers have opened and their items are processed, or one has stalled.
func (w *world) awaitFlows() error {
	if !w.awaitsFlows() {
		return nil
	}
	start, patience := w.Kernel.Now(), w.stallTime()
	for {
		waited := w.Kernel.Now().Sub(start)
		if waited >= 2*patience || !guestchecks.FlowsUndecided(w.Log.Sorted(), w.Kernel.Now(), patience) {
			break
		}
		if err := w.pass(max(flowStep, waited/3)); err != nil || w.Kernel.Stopped() {
			return err
		}
	}
	w.Log.Fact(history.Fact{Kind: history.FlowsAwaited, At: w.Kernel.Now(), Guest: &history.Guest{Patience: patience}})
	w.stopUnneeded(guestchecks.Contenders)
	return nil
}
