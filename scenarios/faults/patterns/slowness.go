package patterns

import (
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var needsSlowServers = Need{"default kinds or `slowcpu`", func(s *System) bool {
	return s.ControlledServers && (s.Defaults || s.has(fault.SlowCPU))
}}

var slowLeader = &Pattern{
	Name:    "slow-leader",
	Summary: "The leader is slow for two to five timeouts. It still answers, late.",
	Needs:   []Need{needsCluster, needsSlowServers, needsServers(2)},
	Share:   oneIn(4),
	Draw:    func(d *Draft) { d.Add(d.drawer().slowdown(fault.Leader())) },
}

var slowMember = &Pattern{
	Name:    "slow-server",
	Summary: "One server is slow for two to five timeouts. The servers take turns.",
	Needs:   []Need{needsCluster, needsSlowServers, needsTargets, needsPeers},
	Share:   oneIn(4),
	Unless:  slowLeader,
	Draw:    func(d *Draft) { d.Add(d.drawer().slowdown(d.serverOfTurn(d.Turn))) },
}

var slowClients = storyRow("slowness", oneIn(2), []fault.Kind{fault.SlowCPU},
	"A client is slow for two to five timeouts, often from when it has acquired a lock.")

// Slowness returns the story of the pattern slowness. Scaled says that the clients choose their own timeouts.
func Slowness(m fault.Menu, scaled bool) Story {
	return func(key rng.Key) []fault.Clause {
		if m.Clients == 0 {
			return nil
		}
		d := drawer{m, key.Of("slow clients")}
		c := d.slowdown(d.client())
		c.Scaled = scaled
		if m.Acquires && d.key.Of("holder").Chance(1, 2) {
			c.At, c.Who, c.On, c.Nth = 0, fault.It(), fault.OnAcquire, d.nth(3)
		}
		return Named(slowClients.Name, []fault.Clause{c})
	}
}

// slowdown begins early and lasts long, so that a backlog has time to outgrow a timeout. The load of the host is unknown, so the
// cost of a message is of any order from 1/128 to 1/4 of the timeout. More than that would be a pause.
func (d drawer) slowdown(who fault.Who) fault.Clause {
	least := d.Session / (8 << d.key.Of("order").Below(5))
	return fault.Clause{
		Kind: fault.SlowCPU, Who: who, At: d.span("at", d.From, (d.From+d.Until)/2),
		For: d.span("for", 2*d.Session, 5*d.Session), Extra: d.span("extra", least, 2*least),
	}
}

// serverOfTurn goes round the roles that are not spared, and within each round its servers.
func (s *System) serverOfTurn(turn uint64) fault.Who {
	roles := uint64(len(s.Roles))
	servers := s.Roles[turn%roles].Servers
	return fault.Server(servers[turn/roles%uint64(len(servers))])
}
