package runner

import (
	"github.com/zoobreak/zoobreak/checkers/declared"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// flowStep is the least time between two looks at the history. Most runs need one such step.
const flowStep = 3 * awaitStep

// awaitFlows lets the programs run on until their barriers have opened and their items are processed, or one has stalled.
// All clients run until then, because a late party or an idle consumer has declared nothing.
func (w *world) awaitFlows() error {
	if !declared.OpenFlows(w.log) {
		return nil
	}
	start, patience := w.now(), w.stallTime()
	for {
		waited := w.now().Sub(start)
		if waited >= 2*patience || !w.undecided(patience) && !w.awaitsConsumer(start) {
			break
		}
		if err := w.pass(max(flowStep, waited/3)); err != nil {
			return err
		}
	}
	w.recordWaiters(start, patience)
	w.log.Fact(history.Fact{Kind: factkind.FlowsAwaited, At: w.now(), Guest: &history.Guest{Patience: patience}})
	w.stopUnneeded(guestchecks.Contenders)
	return nil
}

// awaitsConsumer reports whether a consumer may still be recovering from the faults. One that has not connected since its start
// looks like any other client, so its queue would seem to have no consumer.
func (w *world) awaitsConsumer(since clock.Instant) bool {
	recovered := since.Add(properties.UsualRecovery(w.session() + w.scenario.Backoff))
	return !w.plan.Rules.NoWaitForConsumers && w.now() < recovered && declared.HasUnprocessedItems(w.log, since.Add(flowStep))
}
