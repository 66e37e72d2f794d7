package deployment

import (
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// connectStringVariable has the addresses of the servers in the environment of a command.
const connectStringVariable = "ZOOKEEPER"

// ensembleNames are the names by which commands can reach the servers.
func (d *Deployment) ensembleNames() socket.Group {
	if d.scenario.Port == 0 {
		return socket.Group{}
	}
	names := socket.Group{All: "zookeeper", Each: "zk"}
	for i := 1; i <= d.plan.Servers; i++ {
		names.Hosts = append(names.Hosts, sim.ServerHost(i))
	}
	return names
}
