package deployment

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// unfinished returns the clients that must finish, and are still running.
func (d *Deployment) unfinished() []*trap.Guest {
	return slices.DeleteFunc(slices.Clone(d.clients), func(g *trap.Guest) bool { return !g.Unfinished() })
}

// AwaitFinish waits for the clients that must finish, and reports those that do not. It begins when the faults are
// over. The other clients run on meanwhile, because a test may need them.
func (d *Deployment) AwaitFinish() (err error) {
	since := d.now()
	d.awaitedFinish = d.HasUnfinished()
	hasTime := func(g *trap.Guest) bool { return d.now() < d.finishBy(g, since) }
	for slices.ContainsFunc(d.unfinished(), hasTime) {
		if err = d.world.Pass(time.Second); err != nil {
			return err
		}
	}
	for _, g := range d.unfinished() {
		d.nameTimeLimit(g)
		if g.Overruns(since) && err == nil {
			err = d.world.Pass(trap.StackTime)
		}
		g.RecordStacks()
	}
	return err
}

func (d *Deployment) nameTimeLimit(g *trap.Guest) {
	d.world.Warn(history.Warning{
		Kind: warnings.InputSuspect, Subject: d.roleOf(g),
		Message: fmt.Sprintf("%s has reached its time limit of %v", d.roleOf(g), d.timeLimit()),
		Remedy:  "if it is only slow, raise the setting time-limit",
	})
}

// longestSuite ends the wait for a program that reports passed tests for ever.
const longestSuite = 30 * time.Minute

// existingTestLimit lets most of a test's own timeouts end first, since their assertions say more.
const existingTestLimit = 5 * time.Minute

// finishBy returns the deadline of a client. The limit is for each test, so it begins anew when one has passed.
func (d *Deployment) finishBy(g *trap.Guest, faultsEnded clock.Instant) clock.Instant {
	began := faultsEnded
	if !d.plan.Rules.OneLimitPerSuite {
		began = min(max(began, g.LastPassedTest()), began.Add(longestSuite))
	}
	due := began.Add(d.timeLimit())
	if d.now() >= due { // delays do not count, but a stuck program may be delayed for ever
		due = due.Add(min(held.DelaysOf(d.log).Between(began, d.now()), longestSuite))
	}
	return due
}

func (d *Deployment) timeLimit() time.Duration {
	if s := d.scenario.System; s != nil && s.TimeLimit > 0 {
		return s.TimeLimit
	}
	if d.plan.Servers == 0 {
		return existingTestLimit
	}
	return d.exitPatience()
}

// AwaitedFinish reports whether AwaitFinish has had a client to wait for. No client was told to stop before that.
func (d *Deployment) AwaitedFinish() bool { return d.awaitedFinish }

// HasUnfinished reports whether a client that must finish is still running.
func (d *Deployment) HasUnfinished() bool { return len(d.unfinished()) > 0 }

// exitPatience is how long a program may take to end after SIGTERM. One that finishes its turn first may have to
// wait until the sessions of several others have expired.
func (d *Deployment) exitPatience() time.Duration { return 2*time.Minute + d.scenario.SessionPatience }

// AwaitExits waits for the real processes that have been told to stop, and reports those that hang.
func (d *Deployment) AwaitExits(stoppedAt clock.Instant) (err error) {
	for slices.ContainsFunc(d.clients, (*trap.Guest).Alive) && d.now().Sub(stoppedAt) < d.exitPatience() {
		if err = d.world.Pass(time.Second); err != nil {
			return err
		}
	}
	for _, g := range d.clients {
		if g.Alive() && g.Hangs(stoppedAt) && err == nil {
			err = d.world.Pass(trap.StackTime)
		}
		g.RecordStacks()
	}
	return err
}
