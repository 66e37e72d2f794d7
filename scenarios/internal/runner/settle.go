package runner

import (
	"cmp"
	"errors"
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// stopContenders stops the clients that ran on only to show whether a lock makes progress.
func (w *world) stopContenders() { w.stopUnneeded(guestchecks.Candidates) }

// awaitRest gives programs that write ten times as often as usual the time to work off all that the faults have held up.
func (w *world) awaitRest() error {
	const least = 30 * time.Second
	since := w.now()
	if err := w.pass(max(least, w.plan.Duration/4)); err != nil {
		return err
	}
	w.log.Fact(history.Fact{Kind: factkind.RestAwaited, At: w.now(), Guest: &history.Guest{Since: since, Group: &history.Group{Count: w.options.Repeats}}})
	return nil
}

func (w *world) stopClients() {
	for _, g := range w.guests {
		g.Stop()
	}
	w.stoppedAt, w.firstStop = w.now(), cmp.Or(w.firstStop, w.now())
}

// awaitPolls keeps a run from ending before a loop that reads the clock has either ended, or become a busy loop.
func (w *world) awaitPolls() error {
	const limit = 5 * time.Second // a little more than such a loop is given
	if w.bubble == nil {
		return nil
	}
	return w.passWhile(limit, w.bubble.IsPolling)
}

// lookForLeaks records what is left of the clients. A goroutine that waits for a timer is no leak, so a run that seems to
// have one goes on before the next census.
func (w *world) lookForLeaks() error {
	for _, more := range w.scenario.LeakWaits() {
		if err := w.letCommitsArrive(); err != nil {
			return err
		}
		if err := w.deployment.AskForGoroutines(); err != nil {
			return err
		}
		w.takeCensus()
		if more == 0 || !guestchecks.LeakSuspected(w.log) {
			break
		}
		if err := w.pass(more); err != nil {
			return err
		}
	}
	return nil
}

// awaitReturn gives the programs the scenario's Settle to return.
func (w *world) awaitReturn() error {
	if w.guestProbe != nil && len(w.clients) == 0 { // built-in clients do not say when they are done
		return w.awaitRecovery()
	}
	return w.pass(w.scenario.Settle)
}

// awaitDeclarations waits twice if there is a writer. The first time shows a change that a program missed during the faults, which the
// next change would repair. The second, after more changes, shows a program that has stopped following.
func (w *world) awaitDeclarations() error {
	if !slices.ContainsFunc(w.guests, func(g *guestClient) bool { return g.Declares() }) && !w.serverDeclares() {
		return nil
	}
	w.writers.createMissing()
	// A session that a client has abandoned must expire first.
	held, err := w.converge(w.scenario.Session + 2*time.Second)
	if err != nil || !held || w.writers.stopped || len(w.scenario.GuestChecks.Writes) == 0 {
		return err
	}
	w.writers.lastBurst()
	_, err = w.converge(time.Second)
	return err
}

// converge runs for at least some time, and then until all declarations are true or the time for that is over.
func (w *world) converge(atLeast time.Duration) (held bool, err error) {
	c, since := w.scenario.GuestChecks, w.now()
	end := since.Add(w.convergeTime(w.expectsRule(ofDeclarations)))
	for step := atLeast; !held && w.now() < end; step = max(time.Second, w.now().Sub(since)/2) {
		if err := w.pass(min(step, end.Sub(w.now()))); err != nil {
			return false, err
		}
		held = guestchecks.DeclarationsHold(w.log)
	}
	w.log.Fact(history.Fact{Kind: history.Settled, At: w.now(), Guest: &history.Guest{Since: since, Strict: c.Strict}})
	return held, nil
}

func (w *world) takeCensus() {
	c := w.scenario.GuestChecks
	limits := &history.Guest{Since: w.stoppedAt, Patience: c.Patience, Notice: cmp.Or(c.Converge, w.session()+2*time.Second), Strict: c.Strict}
	limits.HoldRules = w.log.HoldRules
	w.log.Fact(history.Fact{Kind: history.Census, At: w.now(), Guest: limits})
	for _, r := range w.runtimes {
		for _, f := range r.Census() {
			w.log.Fact(f)
		}
	}
}

// recordLoop records the busy loop that has ended the run, if one has.
func (w *world) recordLoop(err error) {
	var stuck *guest.StuckError
	if errors.As(err, &stuck) && stuck.Loop != nil {
		group := &history.Group{Count: 1, Stack: stuck.Loop.Stack}
		w.log.Fact(history.Fact{Kind: history.Spinning, At: w.now(), Client: stuck.Loop.Client, Guest: &history.Guest{Group: group}})
	}
}

// awaitRecovery runs until the probe has succeeded and all clients have returned, or the time to
// settle is over. Real servers are costly to simulate, also when they are idle.
func (w *world) awaitRecovery() (err error) {
	busy := func() bool { return w.guestProbe.Alive() || slices.ContainsFunc(w.guests, (*guestClient).Alive) }
	for left := w.scenario.Settle; left > 0 && err == nil && busy(); left -= recoveryStep {
		err = w.pass(min(left, recoveryStep))
	}
	return err
}

// awaitFinalRead gives the final read of a workload in Go the time that it is due beyond the settle time.
func (w *world) awaitFinalRead() error {
	read := w.deployment.Workload()
	if w.bubble == nil || read.ProgressAt() == 0 {
		return nil
	}
	return w.passWhile(deployment.Forever, func() bool {
		return w.guestProbe.Alive() && w.now() < clock.Instant(read.ProgressAt()+w.scenario.Settle)
	})
}

// awaitLateGoProbe lets a probe in Go go on after the settle time, to tell a service that is slow from one that is stuck.
func (w *world) awaitLateGoProbe() error {
	supervisor := w.deployment.Supervisor()
	if w.scenario.Probe.Kind != resolved.InProcess || supervisor.Policy.Estimates || !w.guestProbe.Alive() {
		return nil
	}
	due := w.now()
	err := w.passWhile(min(supervisor.Policy.GoOvertime, supervisor.Patience()), w.guestProbe.Alive)
	if now := w.now(); !w.guestProbe.Alive() {
		w.log.Fact(history.Fact{Kind: factkind.ReadyLate, At: now, Guest: &history.Guest{Since: due, Patience: now.Sub(due)}})
	}
	return err
}
