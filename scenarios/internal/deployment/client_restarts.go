package deployment

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// superviseClient restarts a client that exits with an error code and no trace when it has lost ZooKeeper, as its supervisor
// in production would. A program that must finish has no supervisor.
func (d *Deployment) superviseClient(c *trap.Config, client int) {
	r, mustFinish := &clientRestarts{d: d, client: client}, c.Finish
	c.Lost = func(exit trap.ErrorExit) *recorded.Loss {
		loss := r.lossBehind(exit)
		if loss != nil {
			loss.MustFinish = mustFinish
		}
		return loss
	}
	if !mustFinish && !d.plan.Rules.ExitedClientsStay {
		c.Restart = r.exited
	}
}

// restartsBesideServers reports whether clients get that supervisor although ZooKeeper runs beside the user's servers.
func (d *Deployment) restartsBesideServers() bool {
	return d.scenario.System != nil && d.scenario.System.Ensemble() > 0 && !d.plan.Rules.ExitsExcusedByTime
}

// clientRestarts starts one client again. It never gives up, and backs off as for a server that misses a dependency.
type clientRestarts struct {
	d      *Deployment
	client int
	actor  kernel.Actor

	exitedAt  clock.Instant // for the last time, or 0
	loopSince clock.Instant // the first of a series of exits
	startedAt clock.Instant // of the last restart; it is clock.Never while the client is down
}

// Its events in the kernel.
const (
	clientEnds int32 = iota
	clientMayRestart
)

func (r *clientRestarts) lossBehind(exit trap.ErrorExit) *recorded.Loss {
	x := clientExit{ErrorExit: exit, index: held.Of(r.d.log.Sorted()), client: r.client, at: r.d.now(), isRestart: r.exitedAt != 0}
	x.byTime, x.hasOtherServers = r.d.plan.Rules.ExitsExcusedByTime, r.d.restartsBesideServers()
	return x.loss()
}

func (r *clientRestarts) exited() {
	d := r.d
	if r.exitedAt == 0 { // the order of actors is part of the digest, so only a run with such an exit has this one
		r.actor = d.sim.Kernel.Register("restarts of "+history.ClientName(r.client), r)
		d.restarts = append(d.restarts, r)
	}
	if r.exitedAt == 0 || d.now().Sub(r.startedAt) > d.policy().Probation {
		r.loopSince = d.now()
	}
	r.exitedAt, r.startedAt = d.now(), clock.Never
	d.sim.Kernel.At(d.now(), r.actor, clientEnds, uint64(r.exitedAt))
}

// Fire implements kernel.Handler. It ignores the timer of an earlier exit, which still fires if a fault has started the client since.
func (r *clientRestarts) Fire(kind int32, exitedAt uint64) {
	d := r.d
	switch {
	case clock.Instant(exitedAt) != r.exitedAt:
		return
	case kind == clientEnds:
		d.sim.EndClient(r.client)
	case d.now().Sub(r.exitedAt) >= r.delay():
		r.startedAt = d.now()
		d.sim.RestartClient(r.client)
		return
	}
	d.sim.Kernel.At(d.now().Add(d.policy().RestartDelay), r.actor, clientMayRestart, exitedAt)
}

// Describe implements kernel.Describer.
func (r *clientRestarts) Describe(kind int32, _ uint64) string {
	if kind == clientEnds {
		return "the process that has exited is removed"
	}
	return "it starts again, if its delay is over"
}

// delay begins anew when the faults end, so that no deadline of a healthy system is spent on it.
func (r *clientRestarts) delay() time.Duration {
	var faultsEnded clock.Instant
	for _, f := range r.d.log.FaultSpans() {
		faultsEnded = max(faultsEnded, f.End())
	}
	if faultsEnded == clock.Never {
		return r.d.policy().OutageDelay.After(r.exitedAt.Sub(r.loopSince))
	}
	return r.d.policy().RecoverDelay.After(r.exitedAt.Sub(max(r.loopSince, faultsEnded)))
}

// Restarting returns the clients that are down after such an exit, or have not yet run for long enough to show what follows.
func (d *Deployment) Restarting() (clients []int) {
	for _, r := range d.restarts {
		if r.startedAt > d.now().Add(-d.policy().StayUp) {
			clients = append(clients, r.client)
		}
	}
	sorting.Values(clients)
	return clients
}

// AwaitRestarts waits until there are none. A client may keep exiting until its former session has expired.
func (d *Deployment) AwaitRestarts() error {
	if len(d.restarts) == 0 {
		return nil
	}
	return d.world.PassWhile(d.exitPatience(), func() bool { return len(d.Restarting()) > 0 })
}
