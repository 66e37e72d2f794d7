package runner

import (
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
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
		if waited >= 2*patience || !w.undecided(patience) {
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
