package deployment

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// uses returns history.End.Uses, or nil if no server is a real process.
func (d *Deployment) uses() map[int][]int {
	if len(d.servers) == 0 {
		return nil
	}
	all, serverAt := map[int][]int{}, map[string]int{}
	add := func(process, server int) {
		if server != 0 && !slices.Contains(all[process], server) {
			all[process] = append(all[process], server)
		}
	}
	declared := d.scenario.System.Dependencies()
	for server := 1; server <= len(d.scenario.Servers); server++ {
		process := history.ServerAsClient(server)
		serverAt[sim.ServerHost(server)] = server
		for _, other := range declared[d.originOf(server)] {
			add(process, other)
		}
		isReal := slices.ContainsFunc(d.servers, func(g *trap.Guest) bool { return g.Number() == process })
		if !isReal && d.scenario.System == nil { // the dials of a Go function are not recorded, so it may use any
			for _, g := range d.servers {
				add(process, -g.Number())
			}
		}
	}
	for _, g := range d.servers {
		for _, host := range g.DialedHosts() {
			add(g.Number(), serverAt[host.String()])
		}
	}
	for i := range d.log.Facts {
		if f := &d.log.Facts[i]; f.Kind == history.Dialed {
			host, _, _ := strings.Cut(f.Guest.Address, ":")
			add(f.Client, serverAt[host])
		}
	}
	return all
}
