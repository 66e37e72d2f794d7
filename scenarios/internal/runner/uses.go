package runner

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/sim"
)

// uses returns history.End.Uses, or nil if no server is a real process.
func (r *commandRuntime) uses() map[int][]int {
	if len(r.servers) == 0 {
		return nil
	}
	all, serverAt := map[int][]int{}, map[string]int{}
	add := func(process, server int) {
		if server != 0 && !slices.Contains(all[process], server) {
			all[process] = append(all[process], server)
		}
	}
	declared := r.w.scenario.System.Dependencies()
	for server := 1; server <= r.w.plan.Servers; server++ {
		process := history.ServerAsClient(server)
		serverAt[sim.ServerHost(server)] = server
		for _, other := range declared[server] {
			add(process, other)
		}
		isReal := slices.ContainsFunc(r.servers, func(g *trap.Guest) bool { return g.Number() == process })
		if !isReal && r.w.scenario.System == nil { // the dials of a Go function are not recorded, so it may use any
			for _, g := range r.servers {
				add(process, -g.Number())
			}
		}
	}
	for _, g := range r.servers {
		for _, host := range g.DialedHosts() {
			add(g.Number(), serverAt[host.String()])
		}
	}
	for i := range r.w.Log.Facts {
		if f := &r.w.Log.Facts[i]; f.Kind == history.Dialed {
			host, _, _ := strings.Cut(f.Guest.Address, ":")
			add(f.Client, serverAt[host])
		}
	}
	return all
}
