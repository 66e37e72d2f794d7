package deployment

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// ProbeFailsAlone ends a start in which the probe stood in for a ready command, and never succeeded.
type ProbeFailsAlone struct{ Setup *history.SetupError }

func (e ProbeFailsAlone) Error() string { return e.Setup.Error() }

// CheckEverReady returns the set-up error of a system whose probe has succeeded neither alone nor with clients. If a fault
// may be why, a run without faults must decide.
func (d *Deployment) CheckEverReady(err error) error {
	succeeded := func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK }
	var setup *history.SetupError
	ofProbe := errors.As(err, &setup) && setup.Role == d.scenario.Probe.Name
	switch {
	case d.options.FailedAlone == nil || !ofProbe && (err != nil || d.sim.Kernel.Stopped()) || slices.ContainsFunc(d.log.Ops, succeeded):
		return err
	case d.hadFault():
		d.diedAtStart = true
		return err
	}
	return d.options.FailedAlone
}

func (d *Deployment) hadFault() bool {
	return slices.ContainsFunc(d.log.Facts, func(f history.Fact) bool { return f.Kind == history.FaultOn })
}

// describeStart says in the outcome when the system was ready, or why the run did not wait for that.
func (d *Deployment) describeStart(log *history.Log, out *outcome.Outcome) {
	out.Start.ReadyNS = int64(log.ReadyAt())
	late := func(f history.Fact) bool { return f.Kind == history.SetupCompleted && f.At > d.sim.ArmedAt() }
	switch {
	case d.options.FailedAlone != nil:
		out.Start.Note = "the probe does not succeed without clients, so clients and faults did not wait for it; give the file a ready command, which also saves time"
	case d.scenario.System != nil && !d.scenario.System.AwaitsReport && slices.ContainsFunc(log.Facts, late):
		out.Start.Note = `a process reported setup_complete after faults could begin; write "ready: setup_complete" to wait for it`
	case d.starter != nil && d.starter.wasReady && len(d.starter.unfinished) > 0:
		out.Start.Note = fmt.Sprintf("tested as a server, because it had neither finished nor opened a port after %v: %s; "+
			`list a job under compose.once, and give a worker "restart: always" or a health check, which saves that wait`,
			d.policy().Job, strings.Join(d.starter.unfinished, ", "))
	}
}

// AwaitsReadiness reports whether the plan's times count from the instant at which the system is ready. If the probe fails
// alone, only the file's own steps are left to wait for.
func (d *Deployment) AwaitsReadiness() bool {
	startup := d.scenario.Startup
	return d.plan.Rules.FromReady && startup.KnowsReadiness && (d.options.FailedAlone == nil || startup.HasSteps)
}

// WriteBack makes durable what the start has written.
func (d *Deployment) WriteBack() {
	for _, g := range d.guests {
		g.WriteBack()
	}
}

// WatchStartup returns a function that reports whether a client, or a server that starts late, has ended its start-up since this call.
func (d *Deployment) WatchStartup() (ended func() bool) {
	if d.HasGoClients() {
		d.holdsGreetings = true
		return d.goClientsHaveStarted
	}
	starting := slices.Clone(d.clients)
	if d.scenario.Startup.ServersStartLate {
		starting = append(starting, d.servers...)
	}
	starting = slices.DeleteFunc(starting, (*trap.Guest).PastStartup)
	// Without servers a test need never connect, so its library makes an assertion where it begins.
	asserts := func(f history.Fact) bool { return f.Kind == history.AssertionEvaluated }
	return func() bool {
		return slices.ContainsFunc(starting, (*trap.Guest).PastStartup) || d.plan.Servers == 0 && slices.ContainsFunc(d.log.Facts, asserts)
	}
}

// ClientCalls returns how many system calls a client that is a real process has made on average.
func (d *Deployment) ClientCalls() (calls int) {
	for _, g := range d.clients {
		calls += int(g.Calls())
	}
	return calls / max(1, len(d.clients))
}

// Reseed gives each process new randomness, where the run branches from a shared start-up.
func (d *Deployment) Reseed(key rng.Key) {
	for i, g := range d.guests {
		g.Reseed(key.Int(uint64(i)))
	}
	d.greetGoClients()
}
