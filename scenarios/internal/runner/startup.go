package runner

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A run of a scenario file has two parts. In the first, world.start, the system comes up. If the plan's times count from
// readiness, nothing in that part depends on its faults or operations. The second, world.proceed, is the test.

// readiness is what a run knows of its first part.
type readiness struct {
	awaited bool // the plan's times count from the instant at which the system is ready
	// failedAlone is set if an earlier start has shown that the probe does not succeed without clients.
	failedAlone *history.SetupError
	leader      int   // when the system was ready
	early       []int // the clients that have started before the system was ready
}

// newReadiness returns what a run knows at first. If the probe fails alone, only the file's own steps are left to wait for.
func newReadiness(s *Scenario, p *Plan, failedAlone *history.SetupError) readiness {
	return readiness{awaited: p.FromReady && s.Startup.KnowsReadiness && (failedAlone == nil || s.Startup.HasSteps), failedAlone: failedAlone}
}

// probeFailsAlone ends a start in which the probe stood in for that command, and never succeeded.
type probeFailsAlone struct{ *history.SetupError }

// startWorld builds a world and starts it. If the probe needs clients, it does so again without waiting for the probe.
func startWorld(s *Scenario, p *Plan, o Options) (*world, error) {
	first, mayStop := o, p.FromReady && s.Startup.ProbeServes && (o.Until > 0 || o.Look != nil || o.Debugging.StopAt > 0)
	if mayStop { // events are numbered in the world that counts, which is not known yet
		first = Options{Archives: o.Archives, CrashPoints: o.CrashPoints}
	}
	w := build(s, p, first, nil)
	err := w.start(first)
	var alone probeFailsAlone
	if !errors.As(err, &alone) && !mayStop {
		return w, err
	}
	w.tearDownGuests()
	if o.failedAlone = alone.SetupError; o.Debugging.Print != nil {
		o.Debugging.Print(history.OutputLine{At: w.Kernel.Now(), Process: "probe", Text: "[simulator] it does not succeed without clients, so the run starts again with them"})
	}
	w = build(s, p, o, nil)
	return w, w.start(o)
}

// start brings the system up to the point at which the clients begin.
func (w *world) start(o Options) error {
	w.watch(o)
	if !w.readiness.awaited {
		w.arm()
	}
	if w.readiness.awaited || w.scenario.Startup.HasSteps {
		return w.bringUp()
	}
	return w.phase(w.startServers, WarmUp)
}

// arm schedules the plan's faults. Their times count from now.
func (w *world) arm() {
	if w.tallies {
		w.TallyCrashPoints()
	}
	w.Arm(w.plan.Faults)
}

// begin starts the clients, and runs until the plan's duration is over.
func (w *world) begin() error {
	w.branchBeforeClients()
	if w.readiness.awaited && !w.Kernel.Stopped() {
		w.Log.Fact(history.Fact{Kind: history.Ready, At: w.Kernel.Now()})
		if w.plan.DurableSetup {
			for _, g := range w.commands().guests {
				g.WriteBack()
			}
		}
		w.arm()
		w.readiness.leader = w.Leader()
	}
	end := w.ArmedAt().Add(w.plan.Duration)
	if w.scenario.Startup.HasSteps { // faults may have been on meanwhile; the clients still get their time
		end = w.Kernel.Now().Add(w.plan.Duration)
	}
	if err := w.writers.start(); err != nil {
		return err
	}
	return w.runClients(end)
}

// checkEverReady returns the set-up error of a system whose probe has succeeded neither alone nor with clients. If a fault
// may be why, a run without faults must decide.
func (w *world) checkEverReady(err error) error {
	succeeded := func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK }
	var setup *history.SetupError
	ofProbe := errors.As(err, &setup) && setup.Role == w.scenario.Probe.Name
	switch {
	case w.readiness.failedAlone == nil || !ofProbe && (err != nil || w.Kernel.Stopped()) || slices.ContainsFunc(w.Log.Ops, succeeded):
		return err
	case w.hadFault():
		w.commands().diedAtStart = true
		return err
	}
	return w.readiness.failedAlone
}

func (w *world) hadFault() bool {
	return slices.ContainsFunc(w.Log.Facts, func(f history.Fact) bool { return f.Kind == history.FaultOn })
}

// commands returns the runtime of the real processes. The world must have some.
func (w *world) commands() *commandRuntime { return w.runtimeOf(RealProcess).(*commandRuntime) }

// describeStart says in the outcome when the system was ready, or why the run did not wait for that.
func (w *world) describeStart(log *history.Log, out *outcome.Outcome) {
	out.Start.ReadyNS, out.Start.Leader = int64(log.ReadyAt()), w.readiness.leader
	late := func(f history.Fact) bool { return f.Kind == history.SetupCompleted && f.At > w.ArmedAt() }
	switch {
	case w.readiness.failedAlone != nil:
		out.Start.Note = "the probe does not succeed without clients, so clients and faults did not wait for it; give the file a ready command, which also saves time"
	case w.scenario.System != nil && !w.scenario.System.AwaitsReport && slices.ContainsFunc(log.Facts, late):
		out.Start.Note = `a process reported setup_complete after faults could begin; write "ready: setup_complete" to wait for it`
	case w.starter != nil && w.starter.wasReady && len(w.starter.unfinished) > 0:
		out.Start.Note = fmt.Sprintf("tested as a server, because it had neither finished nor opened a port after %v: %s; "+
			`list a job under compose.once, and give a worker "restart: always" or a health check, which saves that wait`,
			w.policy().Job, strings.Join(w.starter.unfinished, ", "))
	}
}
