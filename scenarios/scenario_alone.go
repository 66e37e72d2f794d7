package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// noService is that of a program which runs alone, such as a test with an embedded server.
var noService = &Service{Name: "none"}

func (p *Plan) hasNoService() bool { return p.Servers == 0 && p.Service == noService.Name }

// RemoveEnsemble leaves the clients, and of all faults only slow threads and lost replies. Those need no time of their own, so the
// run consists of the wait for the clients to finish.
func RemoveEnsemble(s *Scenario) {
	s.Service, s.Servers, s.MinOps, s.Checkers = noService, 0, 0, nil
	s.Duration, s.Settle = 2*resolved.WarmUp, time.Second
	s.Faults = fault.Menu{Clients: s.Clients, Session: s.Session, Until: resolved.WarmUp}
	s.Story, s.Production, s.usualUntil = nil, false, 0
}

// passesWithoutDelay is true for an existing test whose assertions have run. A class has tests without threads beside those
// with them. The hunt still warns if no run had a delay.
func (set *CheckerSet) passesWithoutDelay(log *history.Log) bool {
	return set.plan.hasNoService() && runchecks.ClientAssertions(log) > 0
}

// marksItsTest reports whether the role runs one of our libraries for test frameworks. Those declare where an existing test begins.
func (r Role) marksItsTest() bool {
	return r.Command != nil && slices.ContainsFunc(r.Command.Args, func(arg string) bool { return arg == "zoobreak.SimulatedTest" || arg == "--zoobreak-inner" })
}

// testClients returns the clients that have such a role.
func (b *binding) testClients() (all []int) {
	for client := 1; client <= b.plan.Clients; client++ {
		if role, _ := roleOf(b.scenario.Roles, client); role.marksItsTest() {
			all = append(all, client)
		}
	}
	return all
}
