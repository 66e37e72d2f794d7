package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// This file has the deploys that start the next instance beside the old one: which roles get them, and the numbers of those instances.

// canSurge reports whether a plan may have such a step for the role. The ensemble and the load are not the user's to deploy.
func (s *Scenario) canSurge(r Role) bool {
	if s.System == nil || r.Command == nil || s.HasGoProcesses() && s.isClientRole(r) {
		return false
	}
	described := s.System.RoleNamed(r.Name)
	isLoad := !described.Server && (r.Name == driver.Role && s.System.Workload != nil || r.FinishesByDefault())
	return !described.Dependency && !described.UnderTest && !isLoad && !described.Surge.HasInitialData
}

func (s *Scenario) isClientRole(r Role) bool {
	return slices.ContainsFunc(s.Roles, func(other Role) bool { return other.Name == r.Name })
}

// surges reports whether such steps are drawn for the role.
func (s *Scenario) surges(r Role, isDialed bool) bool {
	switch {
	case !s.canSurge(r):
		return false
	case s.Settings.Has(settings.Surge):
		return s.System.RoleNamed(r.Name).Surge.OnRequest(isDialed, r.Command.Previous != nil)
	}
	return !s.Settings.Omits(settings.Surge) && s.System.RoleNamed(r.Name).Surge.ByDefault(isDialed)
}

// LacksSurge reports whether with=surge may add overlapping upgrades. Only runs show which roles are dialed, so it goes by the
// roles that the file calls servers.
func LacksSurge(s *Scenario) bool {
	if s.System == nil || s.Settings.Has(settings.Surge) || s.Settings.Omits(settings.Surge) {
		return false
	}
	return slices.ContainsFunc(slices.Concat(s.Roles, s.service().Roles), func(r Role) bool {
		if !s.canSurge(r) || r.Command.Previous == nil {
			return false
		}
		role := s.System.RoleNamed(r.Name)
		return !role.Surge.ByDefault(role.Server) && role.Surge.OnRequest(role.Server, true)
	})
}

// HasSurge reports whether a step of the plan starts the next instance first.
func (p *Plan) HasSurge() bool {
	return slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Surge })
}

// WithoutSurge returns the plan in which each such step is a restart on the same host, with no time in between.
func (p *Plan) WithoutSurge() *Plan {
	plain := p.keepingVersion()
	for i, c := range p.Faults {
		if c.Surge {
			plain.Faults[i].Surge, plain.Faults[i].For = false, 0
		}
	}
	return plain
}

// successors returns one instance for each such step. Their numbers follow those of the plan's servers and clients.
func (b *binding) successors() (all []resolved.Successor) {
	s, p := b.scenario, b.plan
	servers, clients, added := p.Servers, p.Clients, map[string]int{}
	for _, c := range p.Faults {
		if !c.Surge {
			continue
		}
		next := resolved.Successor{Origin: c.Who.Process()}
		var role Role
		if next.Origin < 0 {
			servers++
			next.Number = history.ServerAsClient(servers)
			role, _ = roleOf(s.service().Roles, -next.Origin)
		} else {
			clients++
			next.Number = clients
			role, _ = s.clientRole(next.Origin)
		}
		added[role.Name]++
		next.Role, next.Instance = role.Name, role.Count+added[role.Name]
		all = append(all, next)
	}
	return all
}
