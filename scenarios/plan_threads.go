package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// threadedHosts returns the hosts of the user's programs whose threads can be delayed, as patterns name them.
func (d *draft) threadedHosts() (all []fault.Who) {
	s := d.scenario
	if d.plan.AimsAtZooKeeper {
		for i, process := range d.ensembleUsers() {
			if s.hasThreads(fault.Client(process)) {
				all = append(all, fault.Client(i+1))
			}
		}
		return all
	}
	for client := 1; client <= s.Clients; client++ {
		role, _ := s.clientRole(client)
		if s.System == nil || slices.Contains(s.System.Exposed(false), client) && (s.System.Workload == nil || role.Name != driver.Role) {
			all = append(all, fault.Client(client))
		}
	}
	for server := s.System.Ensemble() + 1; server <= s.Servers && s.service().traits().Serves; server++ {
		if s.System == nil || slices.Contains(s.System.Exposed(true), server) {
			all = append(all, fault.Server(server))
		}
	}
	return slices.DeleteFunc(all, func(who fault.Who) bool { return !s.hasThreads(who) })
}

// hasThreads reports whether a host runs a real process, or a Go function on the deterministic runtime.
func (s *Scenario) hasThreads(who fault.Who) bool {
	var kind *resolved.Kind
	if who.Index > 0 && who == fault.Client(who.Index) {
		kind = s.clientKind(who.Index)
	} else {
		kind = s.service().serverKind(max(who.Index, -who.Index))
	}
	return kind != nil && s.inWorker(kind).Controlled
}
