package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// This file has the plans with graceful restarts: which roles get them, and the plans of the same deploy with one version.

// HasTwoVersions reports whether the user has named a previous version. The stand-in of a Go test knows that only by a plan.
func HasTwoVersions(s *Scenario, p *Plan) bool { return s.hasPrevious() || s.Test != nil && p.Previous }

func (s *Scenario) hasPrevious() bool {
	return slices.ContainsFunc(s.commandRoles(), func(r Role) bool { return r.Command.Previous != nil })
}

// commandVersions is commandRoles, followed by a role of the same name for each previous version.
func (s *Scenario) commandVersions() []Role {
	all := s.commandRoles()
	for _, r := range all {
		if r.Command.Previous != nil {
			all = append(all, r.onPrevious())
		}
	}
	return all
}

func (r Role) onPrevious() Role {
	if r.Command != nil && r.Command.Previous != nil {
		r.Command = r.Command.Previous
	}
	return r
}

// onPrevious returns the scenario whose roles have only their previous versions.
func (s *Scenario) onPrevious() *Scenario {
	old, service := *s, *s.service()
	old.Roles, service.Roles = slices.Clone(s.Roles), slices.Clone(service.Roles)
	for _, roles := range [][]Role{old.Roles, service.Roles} {
		for i := range roles {
			roles[i] = roles[i].onPrevious()
		}
	}
	if s.Service.hasRoles() {
		old.Service = &service
	}
	return &old
}

func (s *Service) hasRoles() bool { return s != nil && len(s.Roles) > 0 }

// deployedRoles returns the roles that graceful restarts can reach, as the faults of the plan name their processes.
func (d *draft) deployedRoles() (all []patterns.Deployed) {
	s := d.scenario
	if !s.unknownGuests || !d.kind.commands {
		return nil
	}
	server := fault.Server
	if d.plan.AimsAtZooKeeper {
		server = func(n int) fault.Who { return fault.Client(history.ServerAsClient(n)) }
	}
	add := func(roles []Role, who func(int) fault.Who, admits func(Role) bool, hasKills bool) {
		first := 1
		for _, r := range roles {
			if r.Command != nil && admits(r) {
				role := patterns.Deployed{HasPrevious: r.Command.Previous != nil, HasKills: hasKills && s.System.IsTarget(r.Name)}
				role.Surges = func(isDialed bool) bool { return s.surges(r, isDialed) }
				for i := range r.Count {
					role.Processes = append(role.Processes, who(first+i))
				}
				all = append(all, role)
			}
			first += r.Count
		}
	}
	if d.plan.GuestServers {
		add(s.service().Roles, server, func(Role) bool { return true }, slices.Contains(s.Faults.Kinds, fault.Kill))
	}
	if slices.ContainsFunc(s.Roles, s.restartsClientsGracefully) { // narrowsRequests draws many stories
		killsClients := s.Settings.Has(settings.Kills) && !slices.Contains(s.excluded, fault.Kill)
		add(s.Roles, fault.Client, s.restartsClientsGracefully, killsClients && !s.narrowsRequests())
	}
	return all
}

// restartsClientsGracefully is false for the clients of a Go, JUnit or pytest test, which are told to stop only after the faults.
// The other roles of its scenario file are services, unless they must finish.
func (s *Scenario) restartsClientsGracefully(r Role) bool {
	if r.Command == nil || s.startsOnce {
		return false
	}
	const ofFramework = settings.Framework | settings.OneProgram
	isTest := s.System == nil || s.HasGoProcesses() || s.Settings.Facts&ofFramework == ofFramework || r.marksItsTest()
	isDriven := s.System.ReadyWorkload() != nil && r.Name == driver.Role
	return r.Command.Previous != nil || !isTest && !isDriven && !r.FinishesByDefault()
}

// admitGraceful refuses a graceful restart of anything but a real process.
func (b *binding) admitGraceful(c fault.Clause) error {
	s := b.scenario
	role, _ := roleOf(s.service().Roles, max(c.Who.Index, -c.Who.Index))
	if client := namedClient(c); client > 0 {
		role, _ = s.clientRole(client)
	}
	if c.Kind.IsGraceful() && role.Command == nil {
		return fmt.Errorf("%s: that needs a real process", c)
	}
	if c.Surge && !s.canSurge(role) {
		return fmt.Errorf("%s: a surge needs a role of a scenario file that keeps running, and whose disk and volumes begin empty", c)
	}
	return nil
}

// Has reports whether the plan has a fault of a kind.
func (p *Plan) Has(kind fault.Kind) bool {
	return slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Kind == kind })
}

// OnOneVersion returns the plan in which all processes run the previous version, or their own, throughout. It keeps all restarts.
func (p *Plan) OnOneVersion(previous bool) *Plan {
	one := p.keepingVersion(fault.Upgrade, fault.Rollback)
	one.Previous = previous
	return one
}

// WithoutRollback returns the plan in which each rollback is only a restart.
func (p *Plan) WithoutRollback() *Plan { return p.keepingVersion(fault.Rollback) }

// keepingVersion returns a copy whose steps of some kinds keep the version that runs.
func (p *Plan) keepingVersion(kinds ...fault.Kind) *Plan {
	changed := *p
	changed.Faults = slices.Clone(p.Faults)
	for i, c := range p.Faults {
		if slices.Contains(kinds, c.Kind) {
			changed.Faults[i].Kind = fault.Graceful
		}
	}
	return &changed
}

// UntilExit returns the plan in which one graceful restart waits for the exit of its process, and does not kill it.
func (p *Plan) UntilExit(step int) *Plan {
	patient := p.keepingVersion()
	patient.Faults[step].UntilExit = true
	return patient
}
