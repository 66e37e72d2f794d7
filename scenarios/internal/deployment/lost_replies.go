package deployment

import (
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// watchWrites returns nil unless the run watches the writes of a process.
func (d *Deployment) watchWrites(process int) func() socket.Interceptor {
	if !d.options.Writes || process != 1 { // an existing test is the first client
		return nil
	}
	d.writes = &lostreply.Watcher{Log: d.log, Now: d.now, Ledger: d.sim.Ledger, Process: process}
	return func() socket.Interceptor { return d.writes.Connection(d.clients[0].CallerOf) }
}

func (d *Deployment) writeSites() recorded.WriteSites {
	if d.writes == nil {
		return recorded.WriteSites{}
	}
	return d.writes.Seen()
}

// WriteTargets returns the writes whose replies a plan can lose, if the run has watched them.
func (d *Deployment) WriteTargets() []lostreply.Target {
	if d.writes == nil {
		return nil
	}
	return d.writes.Targets()
}
