package runner

import (
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
)

// withoutSecondStart makes a set-up error of a probe that needs clients, because a world in a bubble cannot begin again.
func withoutSecondStart(err error) error {
	var alone deployment.ProbeFailsAlone
	if !errors.As(err, &alone) {
		return err
	}
	alone.Setup.Notes = append(alone.Setup.Notes, "Go clients start when the system is ready; if the probe needs them, give the file a ready command")
	return alone.Setup
}

// recordWaiters records where the program of each Go client is blocked, if the run has waited so long that a stall is likely.
// The census at the end comes too late for that: a program that is told to stop gives up its wait.
func (w *world) recordWaiters(since clock.Instant, patience time.Duration) error {
	if w.plan.Rules.GoWaitersUnasked || w.now().Sub(since) < patience/2 {
		return nil
	}
	if err := w.deployment.AskForGoroutines(); err != nil {
		return err
	}
	census := w.deployment.GoCensus()
	if w.bubble != nil {
		census = w.bubble.Census()
	}
	for _, f := range census {
		if f.Kind == history.Blocked && f.Guest.Group.Main {
			f.Kind, f.Guest.Since = history.StackPrinted, f.At
			w.log.Fact(f)
		}
	}
	return nil
}
