package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// This file has the plans whose faults aim at a ZooKeeper beside the user's servers, and at the processes that use it.

// ensembleUsers returns those that faults may name, by their numbers in the history. The clients of a ready workload are
// left out, because most have no session. Faults that wait for a request still reach them.
func (b *binding) ensembleUsers() (users []int) {
	s := b.scenario
	if b.observedEnsemble() == 0 {
		return nil
	}
	for _, server := range s.System.Exposed(true) {
		if role, _ := roleOf(s.service().Roles, server); b.serverTraits(role).UsesZooKeeper {
			users = append(users, history.ServerAsClient(server))
		}
	}
	for _, client := range s.System.Exposed(false) {
		role, _ := s.clientRole(client)
		if isDriven := s.System.Workload != nil && role.Name == driver.Role; !isDriven && b.clientTraits(role).UsesZooKeeper {
			users = append(users, client)
		}
	}
	return users
}

// sharesSeeds reports whether ZooKeeper's patterns draw beside the cluster's. A list of kinds must have one with which they
// aim at a client: the others would only hit the ensemble.
func (s *Scenario) sharesSeeds(seed uint64) bool {
	if s.System.Ensemble() == 0 || s.Faults.Max == 0 || s.System.SparesAllThatNeedZooKeeper() {
		return false
	}
	aims := slices.Contains(s.Faults.Kinds, fault.Reset) || slices.Contains(s.Faults.Kinds, fault.Cut)
	if !s.Production && !(s.System.OnlyListedKinds && aims) {
		return false
	}
	return len(s.bind(&Plan{Engine: Engine}).ensembleUsers()) > 0 && !s.storySystem(seed).HasCustomFaults()
}

// aimAtEnsemble makes a plan one for the ensemble, and describes that and its users to the patterns.
func (d *draft) aimAtEnsemble() *patterns.System {
	s, p := d.scenario, d.plan
	// A cluster's timeout is often far shorter than any session.
	p.AimsAtZooKeeper, p.Session = true, max(p.Session, clock.Span(defaults.Session))
	users := d.ensembleUsers()
	m := ensembleMenu(s.System.Ensemble(), len(users), time.Duration(p.Session), s.Duration)
	m.Max, m.From, m.Until = s.Faults.Max, s.Faults.From, s.Faults.Until
	if s.System.OnlyListedKinds {
		m.Kinds = slices.DeleteFunc(m.Kinds, func(k fault.Kind) bool { return !slices.Contains(s.Faults.Kinds, k) })
	}
	system := d.describe(&patterns.System{Name: s.Name})
	system.Menu, system.PlanMenu, system.Servers, system.Clients, system.Users = m, m, m.Servers, len(users), users
	system.GuestClients, system.UnknownTimeouts, system.ControlledServers, system.Defaults = true, true, true, true
	return system
}

// aimsAtRequests reports whether the clients that the faults of a plan can name are those of ZooKeeper.
func (b *binding) aimsAtRequests() bool {
	return b.plan.AimsAtZooKeeper || !b.scenario.service().traits().Serves
}

// startsServersLate reports whether faults reach the first requests of the user's servers. Those are often the only ones of
// their kind, such as a registration. If the file can tell when the servers are ready, faults wait for that.
func (b *binding) startsServersLate() bool {
	s, p := b.scenario, b.plan
	if !p.AimsAtZooKeeper || !p.FromReady || !s.System.StartsUnchecked() || s.service().ProbeCommand != nil {
		return false
	}
	isLate := func(r deploy.Role) bool { return isUsersServer(r) && !slices.Contains(p.EarlyRoles, r.Name) }
	return len(p.EarlyRoles) == 0 || slices.ContainsFunc(s.System.Roles, isLate)
}

func isUsersServer(r deploy.Role) bool { return r.Server && r.Name != deploy.ZooKeeper }

// rolesWithoutZooKeeper returns those of the user's servers that have not dialed it in a run. Seen may be nil.
func (s *Scenario) rolesWithoutZooKeeper(seen *patterns.Observation) (names []string) {
	if seen == nil || !seen.Complete {
		return nil
	}
	dialed := func(server int) bool { return slices.Contains(seen.ZooKeeperUsers, server) }
	for _, r := range s.System.Roles {
		if isUsersServer(r) && !slices.ContainsFunc(s.System.Numbers(r), dialed) {
			names = append(names, r.Name)
		}
	}
	return names
}

// gate returns the gate of a plan. If that aims at ZooKeeper, no server of the user takes the place of a spared one of the ensemble.
func (b *binding) gate() patterns.Gate {
	s := b.scenario
	g := s.gate()
	if b.plan.AimsAtZooKeeper && g.Exposed != nil {
		ofUser := func(server int) bool { return server > s.System.Ensemble() }
		g.Exposed = &patterns.Hosts{Servers: slices.DeleteFunc(s.System.Exposed(true), ofUser), Clients: b.ensembleUsers()}
	}
	return g
}

// restrictAim repairs a plan whose faults a strategy has replaced by the cluster's, or has taken from other plans.
func (d *draft) restrictAim() {
	p := d.plan
	if d.scenario.System.Ensemble() == 0 {
		return
	}
	p.AimsAtZooKeeper = p.AimsAtZooKeeper && (len(p.Faults) == 0 || slices.ContainsFunc(p.Faults, patterns.IsDrawn))
	if p.AimsAtZooKeeper {
		return
	}
	p.Faults = slices.DeleteFunc(p.Faults, func(c fault.Clause) bool {
		alone := &Plan{GuestServers: true, Faults: []fault.Clause{c}}
		return patterns.IsDrawn(c) && d.scenario.bind(alone).admitOptional() != nil
	})
}

// serversAsClients returns the servers that a fault names as clients.
func serversAsClients(c fault.Clause) (servers []int) {
	for _, who := range []fault.Who{c.Who, c.Of} {
		for _, e := range []fault.End{{Kind: who.Kind, Index: who.Index}, who.Link.A, who.Link.B} {
			if e.Index < 0 {
				servers = append(servers, -e.Index)
			}
		}
	}
	return servers
}

// admitAim says why the faults of a plan cannot aim at ZooKeeper, or why they would have to.
func (b *binding) admitAim() error {
	if b.plan.AimsAtZooKeeper && b.observedEnsemble() == 0 {
		return errors.New("aims_at_zookeeper needs ZooKeeper beside the servers of a scenario file, engine 10 or later, and at least 3 servers if they are Apache's")
	}
	for i, c := range b.plan.Faults {
		if err := b.admitAimOf(c); err != nil {
			return fmt.Errorf("faults[%d]: %s: %w", i, c, err)
		}
	}
	return nil
}

func (b *binding) admitAimOf(c fault.Clause) error {
	servers := serversAsClients(c)
	switch {
	case !b.plan.AimsAtZooKeeper && len(servers) > 0:
		return errors.New(`a server is a client only in a plan with "aims_at_zookeeper": true`)
	case !b.plan.AimsAtZooKeeper:
	case len(servers) > 0 && slices.Min(servers) <= b.scenario.System.Ensemble():
		return fmt.Errorf("server %d belongs to the role %s", slices.Min(servers), deploy.ZooKeeper)
	case c.Kind == fault.Move || c.Kind.LosesData():
		return errors.New("that cannot happen to a ZooKeeper beside other servers")
	case b.scenario.service().Server == nil && needsBuiltInServers(c):
		return errors.New("that needs the built-in servers, and these are Apache's")
	}
	return nil
}
