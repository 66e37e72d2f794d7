package deployment

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// usualPort is the default of every client of ZooKeeper.
const usualPort = 2181

// standIn leads a client that dials localhost:2181 to the simulated ZooKeeper, unless it has a server there.
func (d *Deployment) standIn() socket.StandIn {
	s, servers := socket.StandIn{Port: usualPort}, d.plan.Servers
	switch {
	case d.plan.Rules.NoLocalAddress || d.options.Launcher != nil:
		return socket.StandIn{}
	case d.plan.Rules.LocalServer:
		servers, s.Shadows = 1, d.warnOfShadowedServer
	case d.scenario.Port != usualPort: // the servers are the user's own
		return socket.StandIn{}
	}
	for i := 1; i <= servers; i++ {
		s.Hosts = append(s.Hosts, netip.MustParseAddr(sim.ServerHost(i)))
	}
	return s
}

func (d *Deployment) warnOfShadowedServer() {
	d.world.Warn(history.Warning{
		Kind: warnings.InputSuspect, Subject: "localhost:2181",
		Message: "the program dialed localhost:2181 before it listened there, so that address leads to the simulated ZooKeeper and not to its own server",
		Remedy:  "start the server before the first connection, or on another port",
	})
}
