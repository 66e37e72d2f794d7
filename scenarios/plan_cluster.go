package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The faults of a cluster, whose servers are guests.

// drawsClusterDefaults reports whether the scenario is a cluster whose user has not chosen the kinds of faults.
func (s *Scenario) drawsClusterDefaults() bool { return s.Production && s.service().isCluster() }

// episodesPerStorm is more than fit into a default duration.
const episodesPerStorm = 8

// episodes draws how many episodes of faults during recovery a plan has at most. A third of the default plans are a storm
// of them, which takes the place of the basic faults: those last for seconds, in which little would recover.
func (s *Scenario) episodes(key rng.Key) int {
	switch n := key.Of("episodes").Below(3); {
	case n == 0 && s.drawsClusterDefaults() && len(s.cluster().Recoveries(key.Of("recoveries"), episodesPerStorm, nil)) > 0:
		return episodesPerStorm
	case n == 1:
		return 1
	}
	return 0
}

// drawBasicFaults draws from the fault set. Opt-in kinds are drawn apart, so that they take no other fault's place.
func (s *Scenario) drawBasicFaults(key rng.Key, p *Plan) []fault.Clause {
	menu := s.MenuFor(p)
	if s.drawsClusterDefaults() {
		if s.episodes(key) == episodesPerStorm {
			return nil
		}
		menu.Kinds = patterns.WithoutOptIns(menu.Kinds)
	}
	return fault.Draw(key.Of("faults"), menu)
}

// drawForCluster adds the faults that belong together. It returns the long outages, for which the plan must make room.
func (s *Scenario) drawForCluster(key rng.Key, p *Plan) (long []fault.Clause) {
	if !s.Production && s.System == nil {
		return nil
	}
	cluster := s.cluster()
	if s.Production {
		p.Faults = append(p.Faults, cluster.OptIns(key.Of("opt-in"))...)
		long = cluster.AddProduction(key.Of("production"), &p.Faults)
	}
	episodes := s.episodes(key)
	outages := s.drawOutages(key.Of("system").Of("outages"), p, episodes == episodesPerStorm)
	aimed := slices.Concat(outages, cluster.Recoveries(key.Of("recoveries"), episodes, slices.Concat(long, outages)))
	p.Faults = append(p.Faults, aimed...)
	if episodes != episodesPerStorm { // a storm's restarts rename files too, and would use these up
		p.Faults = append(p.Faults, cluster.CrashesBetweenFiles(key.Of("between files"))...)
	}
	p.Faults = append(p.Faults, cluster.LostReplies(key.Of("lost replies"), aimed)...)
	p.Faults = append(p.Faults, cluster.JoinPartners(key.Of("joined"), aimed)...)
	p.Faults = append(p.Faults, cluster.Partners(key.Of("partners"))...)
	return long
}

// drawOutages draws those of a scenario file, and lengthens the plan for a deposed leader, which is of no use if it ends early.
func (s *Scenario) drawOutages(key rng.Key, p *Plan, storm bool) []fault.Clause {
	if s.System == nil || s.Faults.Max == 0 {
		return nil
	}
	outages := deploy.Outages(key, s.Faults, s.Duration)
	if storm { // it deposes leaders itself, and this one would take half of its time
		outages = slices.DeleteFunc(outages, func(c fault.Clause) bool { return c.Who == fault.LeaderAndClients() })
	}
	for _, c := range outages {
		if c.Who == fault.LeaderAndClients() {
			p.Duration = min(max(p.Duration, c.At+c.For), maxDuration)
		}
	}
	return outages
}

// cluster describes the scenario for the patterns of faults.
func (s *Scenario) cluster() patterns.Cluster {
	c := patterns.Cluster{Menu: s.Faults, Servers: s.Servers, Clients: s.Clients, GuestClients: s.hasGuestClients()}
	for _, role := range s.serverRoles() {
		if s.System.IsTarget(role.name) {
			c.Roles = append(c.Roles, role.servers)
		}
	}
	return c
}

// serverRole is a role of servers, with their numbers.
type serverRole struct {
	name    string
	servers []int
}

func (s *Scenario) serverRoles() (all []serverRole) {
	for server := 1; server <= s.Servers; server++ {
		role, instance := roleOf(s.service().Roles, server)
		if instance == 1 {
			all = append(all, serverRole{name: role.Name})
		}
		if instance > 0 {
			all[len(all)-1].servers = append(all[len(all)-1].servers, server)
		}
	}
	return all
}
