package deployment

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// prober makes attempts until the service works: the probe's command, the final reader of a workload, or the built-in probe.
type prober interface {
	Alive() bool
	Overdue()
}

// prober returns that of the run, or nil, and how many attempts a program of the user has failed.
func (d *Deployment) prober() (p prober, failures int) {
	switch {
	case d.probe != nil:
		failures, _ = d.probe.Exits()
		return d.probe, failures
	case d.workload.reader != nil:
		return d.workload.reader, d.workload.reader.Failures()
	case d.containerProbe != nil:
		return d.containerProbe, 0
	}
	return nil, 0
}

// SettleServers ends the run for the real processes that are not clients. The settle time counts from an instant.
func (d *Deployment) SettleServers(since clock.Instant) error {
	if !d.scenario.Kinds.HasRealProcesses() || d.plan.Rules.NoFinalServerChecks {
		return nil
	}
	if err := d.checkServersStayUp(); err != nil {
		return err
	}
	stuck, err := d.awaitOverdue()
	due, probeFailed := since.Add(d.readyTime()), len(stuck) > 0
	if err == nil && !probeFailed {
		stuck, err = d.awaitReadiness(due)
	}
	if err != nil {
		return err
	}
	d.supervisor.Send(supervisor.Event{Kind: supervisor.Conclude, Due: due})
	if !probeFailed {
		if err := d.recordStacks(stuck, (*trap.Guest).Examine); err != nil {
			return err
		}
	}
	return d.recordStacks(stuck, (*trap.Guest).ExamineLast)
}

// probeHadItsChance reports whether the settle time needs no extension. The default one is extended until the user's probe has
// made a few attempts, and has had that time with servers that are ready.
func (d *Deployment) probeHadItsChance() bool {
	_, failures := d.prober()
	return !d.scenario.DefaultSettle ||
		failures >= d.policy().ProbeAttempts && d.supervisor.BackAt() <= max(0, d.now().Add(-d.scenario.Settle))
}

// awaitOverdue is called when the settle time is over, and gives a probe what more it is due. If it has not succeeded
// then, it records what the servers are waiting for, and whether they recover later. It returns the guests that are still stuck.
func (d *Deployment) awaitOverdue() (stuck []*trap.Guest, err error) {
	p, _ := d.prober()
	if p == nil {
		return nil, nil
	}
	err = d.world.PassWhile(d.policy().Extension, func() bool { return p.Alive() && !d.probeHadItsChance() })
	if reader := d.workload.reader; err == nil && reader != nil {
		err = d.world.PassWhile(Forever, func() bool { return p.Alive() && d.now() < reader.ProgressAt().Add(d.scenario.Settle) })
	}
	if err != nil || !p.Alive() {
		return nil, err
	}
	if d.probe != nil && d.neverBegan(d.probe) {
		return nil, ErrStopped
	}
	stuck = slices.DeleteFunc(slices.Clone(d.servers), func(g *trap.Guest) bool { return !d.isInService(g) })
	if _, failures := d.prober(); d.probe != nil && failures == 0 {
		stuck = append(stuck, d.probe)
	}
	p.Overdue()
	patience := d.supervisor.Patience()
	d.log.Fact(history.Fact{Kind: history.RecoveryOverdue, At: d.now(), Guest: &history.Guest{Patience: patience}})
	if err := d.recordStacks(stuck, (*trap.Guest).Examine); err != nil {
		return nil, err
	}
	if err := d.world.PassWhile(patience, p.Alive); err != nil || !p.Alive() {
		return nil, err
	}
	return stuck, nil
}

// recordStacks asks the guests for their stacks, and gives them the time to print these.
func (d *Deployment) recordStacks(guests []*trap.Guest, ask func(*trap.Guest) bool) (err error) {
	asked := false
	for _, g := range guests {
		asked = ask(g) || asked
	}
	if asked {
		err = d.world.Pass(trap.StackTime)
	}
	for _, g := range guests {
		g.RecordStacks()
	}
	return err
}
