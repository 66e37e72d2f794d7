package deployment

import (
	"slices"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// The connections of real processes must be counted before SIGTERM, which closes them.

// LeakedConnections returns the LeftOpen facts of the clients that have a pile of connections open since an instant.
// Of a server, only those to ZooKeeper count. It returns none once a leak is certain.
func (d *Deployment) LeakedConnections(since clock.Instant) (all []history.Fact) {
	if d.plan.Rules.LeaksUnawaited || d.leftOpen != nil {
		return nil
	}
	for _, g := range d.clients {
		all = append(all, g.Census(since, d.plan.Duration/history.Periods)...)
	}
	for _, g := range d.servers {
		if d.scenario.Servers[-g.Number()-1].UsesZooKeeper {
			toOthers := func(f history.Fact) bool { return !f.Guest.ZooKeeper }
			all = append(all, slices.DeleteFunc(g.Census(since, d.plan.Duration/history.Periods), toOthers)...)
		}
	}
	return slices.DeleteFunc(all, func(f history.Fact) bool {
		return !guestchecks.LeakSuspected(&history.Log{Facts: []history.Fact{{Kind: history.Census, Guest: &history.Guest{}}, f}})
	})
}

// ConfirmLeaks lets a run go on while connections seem to leak: one that an idle timeout will close is no leak.
func (d *Deployment) ConfirmLeaks() error {
	since := d.now()
	for _, more := range d.scenario.LeakWaits() {
		leaked := d.LeakedConnections(since)
		if len(leaked) == 0 {
			break
		}
		if more == 0 {
			d.leftOpen = leaked
		} else if err := d.world.Pass(more); err != nil {
			return err
		}
	}
	return nil
}

// Census returns the leaks that were confirmed. Facts are in the order of time, so they get the present one.
func (d *Deployment) Census() []history.Fact {
	for i := range d.leftOpen {
		d.leftOpen[i].At = d.now()
	}
	return slices.Concat(d.leftOpen, d.GoCensus())
}
