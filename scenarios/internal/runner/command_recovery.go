package runner

import (
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/host/supervisor"
	"github.com/zoobreak/zoobreak/internal/host/trap"
)

// prober makes attempts until the service works: the probe's command, the final reader of a workload, or the built-in probe.
type prober interface {
	Alive() bool
	Overdue()
}

// prober returns that of the run, or nil, and how many attempts a program of the user has failed.
func (r *commandRuntime) prober() (p prober, failures int) {
	switch {
	case r.probe != nil:
		failures, _ = r.probe.Exits()
		return r.probe, failures
	case r.workload.reader != nil:
		return r.workload.reader, r.workload.reader.Failures()
	case r.containerProbe != nil:
		return r.containerProbe, 0
	}
	return nil, 0
}

// settleServers ends the run for the real processes that are not clients. The settle time counts from an instant.
func (w *world) settleServers(since clock.Instant) error {
	r, ok := w.runtimeOf(RealProcess).(*commandRuntime)
	if !ok || w.plan.Rules.NoFinalServerChecks || w.Kernel.Stopped() {
		return nil
	}
	if err := r.checkServersStayUp(); err != nil {
		return err
	}
	stuck, err := r.awaitOverdue()
	due, probeFailed := since.Add(w.readyTime()), len(stuck) > 0
	if err == nil && !probeFailed {
		stuck, err = r.awaitReadiness(due)
	}
	if err != nil || w.Kernel.Stopped() {
		return err
	}
	w.supervisor.Send(supervisor.Event{Kind: supervisor.Conclude, Due: due})
	if !probeFailed {
		if err := r.recordStacks(stuck, (*trap.Guest).Examine); err != nil {
			return err
		}
	}
	return r.recordStacks(stuck, (*trap.Guest).ExamineLast)
}

// probeHadItsChance reports whether the settle time needs no extension. The default one is extended until the user's probe has
// made a few attempts, and has had that time with servers that are ready.
func (r *commandRuntime) probeHadItsChance() bool {
	w := r.w
	_, failures := r.prober()
	return !w.scenario.DefaultSettle ||
		failures >= w.policy().ProbeAttempts && w.supervisor.BackAt() <= max(0, w.Kernel.Now().Add(-w.scenario.Settle))
}

// awaitOverdue is called when the settle time is over, and gives a probe what more it is due. If it has not succeeded
// then, it records what the servers are waiting for, and whether they recover later. It returns the guests that are still stuck.
func (r *commandRuntime) awaitOverdue() (stuck []*trap.Guest, err error) {
	w := r.w
	p, _ := r.prober()
	if p == nil {
		return nil, nil
	}
	err = w.passWhile(w.policy().Extension, func() bool { return p.Alive() && !r.probeHadItsChance() })
	if reader := r.workload.reader; err == nil && reader != nil {
		err = w.passWhile(math.MaxInt64, func() bool { return p.Alive() && w.Kernel.Now() < reader.ProgressAt().Add(w.scenario.Settle) })
	}
	if err != nil || w.Kernel.Stopped() || !p.Alive() || r.probe != nil && r.neverBegan(r.probe) {
		return nil, err
	}
	stuck = slices.Clone(r.servers)
	if _, failures := r.prober(); r.probe != nil && failures == 0 {
		stuck = append(stuck, r.probe)
	}
	p.Overdue()
	patience := w.supervisor.Patience()
	w.Log.Fact(history.Fact{Kind: history.RecoveryOverdue, At: w.Kernel.Now(), Guest: &history.Guest{Patience: patience}})
	if err := r.recordStacks(stuck, (*trap.Guest).Examine); err != nil {
		return nil, err
	}
	if err := w.passWhile(patience, p.Alive); err != nil || !p.Alive() {
		return nil, err
	}
	return stuck, nil
}

// awaitLateGoProbe lets a probe in Go go on after the settle time, to tell a service that is slow from one that is stuck.
func (w *world) awaitLateGoProbe() error {
	if w.scenario.Probe.Kind != InProcess || w.policy().Estimates || w.Kernel.Stopped() || !w.guestProbe.Alive() {
		return nil
	}
	due := w.Kernel.Now()
	err := w.passWhile(min(w.policy().GoOvertime, w.supervisor.Patience()), w.guestProbe.Alive)
	if now := w.Kernel.Now(); !w.guestProbe.Alive() {
		w.Log.Fact(history.Fact{Kind: factkind.ReadyLate, At: now, Guest: &history.Guest{Since: due, Patience: now.Sub(due)}})
	}
	return err
}

// passWhile runs while a condition holds, for at most some time.
func (w *world) passWhile(most time.Duration, holds func() bool) (err error) {
	for ; most > 0 && err == nil && !w.Kernel.Stopped() && holds(); most -= recoveryStep {
		err = w.pass(recoveryStep)
	}
	return err
}

// recordStacks asks the guests for their stacks, and gives them the time to print these.
func (r *commandRuntime) recordStacks(guests []*trap.Guest, ask func(*trap.Guest) bool) (err error) {
	asked := false
	for _, g := range guests {
		asked = ask(g) || asked
	}
	if asked {
		err = r.w.pass(trap.StackTime)
	}
	for _, g := range guests {
		g.RecordStacks()
	}
	return err
}
