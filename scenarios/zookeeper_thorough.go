package scenarios

import (
	"strconv"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// This file has the settings that bring ZooKeeper's servers closer to production, and that default plans lack.

// addThoroughSettings gives a new plan those that work in the scenario.
func (s *Scenario) addThoroughSettings(p *Plan) {
	p.Knobs.StockWarnings, p.Knobs.HostNames = s.servesGuests(), s.whyNoHostNames() == ""
	p.JudgeFailover = s.canJudgeFailover(p)
}

// serverNames is serverAddresses with host names, or nil if programs get addresses.
func (s *Scenario) serverNames(p *Plan) (all []string) {
	if !p.Knobs.HostNames || s.whyNoHostNames() != "" {
		return nil
	}
	prefix := "zk"
	if s.System.Ensemble() > 0 {
		prefix = deploy.ZooKeeper
	}
	for i, address := range s.serverAddresses(p) {
		_, port, _ := net.Addr(address).Split()
		all = append(all, string(net.MakeAddr(prefix+strconv.Itoa(i+1), port)))
	}
	return all
}

// canJudgeFailover is false if a client may rightly stay with a read-only server, or spares change who is needed.
func (s *Scenario) canJudgeFailover(p *Plan) bool {
	return s.servesGuests() && !p.Modes.ReadOnly && p.Spares == 0
}

// quorum returns the outages during which deadlines are judged, or nil.
func (s *Scenario) quorum(p *Plan) *recorded.Quorum {
	if !p.JudgeFailover || !s.canJudgeFailover(p) {
		return nil
	}
	servers := p.Servers
	if n := s.System.Ensemble(); n > 0 {
		servers = n
	}
	return &recorded.Quorum{Servers: servers, Tolerates: (servers - p.Observers - 1) / 2}
}
