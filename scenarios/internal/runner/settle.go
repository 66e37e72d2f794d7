package runner

import (
	"cmp"
	"errors"
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// settleGuests ends the faults, gives declarations and locks time to settle, stops the guests, and records what is left of them.
func (w *world) settleGuests() error {
	w.demandProgress()
	if err := w.awaitJobs(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.awaitFinish(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.awaitFlows(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.awaitProgress(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.confirmLeaks(); err != nil || w.Kernel.Stopped() {
		return err
	}
	w.stopUnneeded(guestchecks.Candidates)
	if err := w.awaitDeclarations(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.awaitProgress(); err != nil || w.Kernel.Stopped() {
		return err
	}
	if err := w.confirmLeaks(); err != nil || w.Kernel.Stopped() {
		return err
	}
	for _, g := range w.guests {
		g.Stop()
	}
	stoppedAt := w.Kernel.Now()
	err := w.awaitReturn()
	if err == nil {
		err = w.awaitFinalRead()
	}
	if err == nil {
		err = w.awaitExits(stoppedAt)
	}
	if err == nil {
		err = w.awaitLateGoProbe()
	}
	if err == nil {
		err = w.settleServers(stoppedAt)
	}
	if err == nil {
		err = w.cleanUpClients()
	}
	// A goroutine that waits for a timer is no leak, so a run that seems to have one goes on before the next census.
	for _, more := range w.leakWaits() {
		if err == nil {
			err = w.letCommitsArrive()
		}
		if err != nil || w.Kernel.Stopped() {
			return err
		}
		if w.takeCensus(stoppedAt); more == 0 || !guestchecks.LeakSuspected(w.Log) {
			break
		}
		err = w.pass(more)
	}
	return nil
}

// leakWaits returns how long a run goes on after each census that shows a leak.
func (w *world) leakWaits() []time.Duration {
	return []time.Duration{30 * time.Second, max(90*time.Second, 8*w.scenario.Session), 0}
}

// awaitReturn gives the programs the scenario's Settle to return.
func (w *world) awaitReturn() error {
	if w.guestProbe != nil && len(w.clients) == 0 { // built-in clients do not say when they are done
		return w.awaitRecovery()
	}
	return w.pass(w.scenario.Settle)
}

// pass lets virtual time pass, unless the run has been stopped.
func (w *world) pass(d time.Duration) error {
	if w.Kernel.Stopped() {
		return nil
	}
	return w.phase(func() {}, d)
}

// awaitDeclarations waits twice if there is a writer. The first time shows a change that a program missed during the faults, which the
// next change would repair. The second, after more changes, shows a program that has stopped following.
func (w *world) awaitDeclarations() error {
	if !slices.ContainsFunc(w.guests, func(g *guestClient) bool { return g.Declares() }) {
		return nil
	}
	w.writers.createMissing()
	// A session that a client has abandoned must expire first.
	held, err := w.converge(w.scenario.Session + 2*time.Second)
	if err != nil || !held || len(w.scenario.GuestChecks.Writes) == 0 {
		return err
	}
	w.writers.lastBurst()
	_, err = w.converge(time.Second)
	return err
}

// converge runs for at least some time, and then until all declarations are true or the time for that is over.
func (w *world) converge(atLeast time.Duration) (held bool, err error) {
	c, since := w.scenario.GuestChecks, w.Kernel.Now()
	end := since.Add(w.convergeTime())
	for step := atLeast; !held && w.Kernel.Now() < end; step = max(time.Second, w.Kernel.Now().Sub(since)/2) {
		if err := w.pass(min(step, end.Sub(w.Kernel.Now()))); err != nil || w.Kernel.Stopped() {
			return false, err
		}
		held = guestchecks.DeclarationsHold(w.Log)
	}
	w.Log.Fact(history.Fact{Kind: history.Settled, At: w.Kernel.Now(), Guest: &history.Guest{Since: since, Strict: c.Strict}})
	return held, nil
}

func (w *world) takeCensus(stoppedAt clock.Instant) {
	c := w.scenario.GuestChecks
	limits := &history.Guest{Since: stoppedAt, Patience: c.Patience, Notice: cmp.Or(c.Converge, w.session()+2*time.Second), Strict: c.Strict}
	limits.HoldRules = private.Of(w.Log).HoldRules
	w.Log.Fact(history.Fact{Kind: history.Census, At: w.Kernel.Now(), Guest: limits})
	for _, r := range w.runtimes {
		for _, f := range r.census() {
			w.Log.Fact(f)
		}
	}
}

// recordLoop records the busy loop that has ended the run, if one has.
func (w *world) recordLoop(err error) {
	var stuck *guest.StuckError
	if errors.As(err, &stuck) && stuck.Loop != nil {
		group := &history.Group{Count: 1, Stack: stuck.Loop.Stack}
		w.Log.Fact(history.Fact{Kind: history.Spinning, At: w.Kernel.Now(), Client: stuck.Loop.Client, Guest: &history.Guest{Group: group}})
	}
}

// recoveryStep is how often awaitRecovery looks.
const recoveryStep = 100 * time.Millisecond

// awaitRecovery runs until the probe has succeeded and all clients have returned, or the time to
// settle is over. Real servers are costly to simulate, also when they are idle.
func (w *world) awaitRecovery() (err error) {
	busy := func() bool { return w.guestProbe.Alive() || slices.ContainsFunc(w.guests, (*guestClient).Alive) }
	for left := w.scenario.Settle; left > 0 && err == nil && !w.Kernel.Stopped() && busy(); left -= recoveryStep {
		err = w.phase(func() {}, min(left, recoveryStep))
	}
	return err
}
