package deployment

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/host/trap"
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
	for len(d.unfinished()) > 0 && d.now().Sub(since) < d.exitPatience() {
		if err = d.world.Pass(time.Second); err != nil {
			return err
		}
	}
	for _, g := range d.unfinished() {
		if g.Overruns(since) && err == nil {
			err = d.world.Pass(trap.StackTime)
		}
		g.RecordStacks()
	}
	return err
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
