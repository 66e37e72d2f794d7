package runner

import (
	"errors"
	"net/netip"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/traffic/capture"
	"github.com/zoobreak/zoobreak/sim"
)

// startWithoutGoClients is start for a world in a bubble, which cannot begin again if its probe needs clients.
func (w *world) startWithoutGoClients(o Options) error {
	err := w.start(o)
	var alone probeFailsAlone
	if !errors.As(err, &alone) {
		return err
	}
	alone.Notes = append(alone.Notes, "Go clients start when the system is ready; if the probe needs them, give the file a ready command")
	return alone.SetupError
}

// goClientHosts describes the clients that are Go functions, for captures and reports.
func (w *world) goClientHosts() (all []capture.Host) {
	for i, c := range w.scenario.Clients {
		if c.Kind != InProcess {
			continue
		}
		host := capture.Host{Addr: netip.MustParseAddr(sim.ClientHost(i + 1)), Name: history.ClientName(i + 1), Process: i + 1}
		if c.Name != "" {
			host.Name = w.processName(c.Name, c.Instance)
		}
		all = append(all, host)
	}
	return all
}

// recordWaiters records where the program of each Go client is blocked, if the run has waited so long that a stall is likely.
// The census at the end comes too late for that: a program that is told to stop gives up its wait.
func (w *world) recordWaiters(since clock.Instant, patience time.Duration) {
	if w.bubble == nil || w.plan.Rules.CoarseGoFindings || w.Kernel.Now().Sub(since) < patience/2 {
		return
	}
	for _, f := range w.bubble.Census() {
		if f.Kind == history.Blocked && f.Guest.Group.Main {
			f.Kind, f.Guest.Since = history.StackPrinted, f.At
			w.Log.Fact(f)
		}
	}
}
