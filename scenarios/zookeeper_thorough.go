package scenarios

import (
	"strconv"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// This file has the settings that bring ZooKeeper's servers closer to production, and that default plans lack.

// addThoroughSettings gives a new plan those that work in the scenario.
func (d *draft) addThoroughSettings() {
	p := d.plan
	p.Knobs.StockWarnings, p.Knobs.HostNames = d.scenario.servesGuests(), d.scenario.whyNoHostNames() == ""
	p.JudgeFailover = d.canJudgeFailover()
}

// serverNames is serverAddresses with host names, or nil if programs get addresses.
func (b *binding) serverNames() (all []string) {
	if !b.plan.Knobs.HostNames || b.scenario.whyNoHostNames() != "" {
		return nil
	}
	prefix := "zk"
	if b.scenario.System.Ensemble() > 0 {
		prefix = deploy.ZooKeeper
	}
	for i, address := range b.serverAddresses() {
		_, port, _ := net.Addr(address).Split()
		all = append(all, string(net.MakeAddr(prefix+strconv.Itoa(i+1), port)))
	}
	return all
}

// canJudgeFailover is false if a client may rightly stay with a read-only server, or spares change who is needed.
func (b *binding) canJudgeFailover() bool {
	return b.scenario.servesGuests() && !b.plan.Modes.ReadOnly && b.plan.Spares == 0
}

// quorum returns the outages during which deadlines are judged, or nil.
func (b *binding) quorum() *recorded.Quorum {
	p := b.plan
	if !p.JudgeFailover || !b.canJudgeFailover() {
		return nil
	}
	servers := p.Servers
	if n := b.scenario.System.Ensemble(); n > 0 {
		servers = n
	}
	return &recorded.Quorum{Servers: servers, Tolerates: (servers - p.Observers - 1) / 2}
}
