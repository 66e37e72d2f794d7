package scenarios

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// This file decides what each role is. Patterns, the runner and the checkers get their answers from here.

// serves reports whether the processes of a role of servers answer in a protocol that no built-in client speaks.
func (s *Service) serves(r Role) bool {
	isGuest := r.kind() != nil || s.Server == nil
	return isGuest && s.Client == nil && s.observed() == nil
}

// traits returns those that any role of the servers has, whatever the plan.
func (s *Service) traits() resolved.Traits {
	return resolved.Traits{Serves: slices.ContainsFunc(s.Roles, s.serves)}
}

// serverTraits returns those of a role of servers.
func (b *binding) serverTraits(r Role) resolved.Traits {
	return resolved.Traits{Serves: b.scenario.service().serves(r), UsesZooKeeper: b.mayUseEnsemble(r) && r.Name != deploy.ZooKeeper}
}

// clientTraits returns those of a role of clients.
func (b *binding) clientTraits(r Role) resolved.Traits {
	calls := b.scenario.service().traits().Serves
	return resolved.Traits{Calls: calls, UsesZooKeeper: !calls || b.mayUseEnsemble(r)}
}

// mayUseEnsemble is true for every real process beside an ensemble. A file need not show which of them connect: a program
// can read the connect string from its environment, or from a file of its own.
func (b *binding) mayUseEnsemble(r Role) bool {
	return r.kind() == resolved.RealProcess && b.observedEnsemble() > 0
}

// observedEnsemble returns how many servers of ZooKeeper run beside the user's, or 0 if the history lacks their transactions.
// Those of Apache's servers are read from the traffic between them, so one alone shows none.
func (b *binding) observedEnsemble() int {
	n := b.scenario.System.Ensemble()
	if n == 0 || b.rules.EnsembleIsUnobserved || n == 1 && b.scenario.service().Server == nil {
		return 0
	}
	return n
}

// processesByNumber returns the role and the instance of each process, by its number in the history.
func (s *Scenario) processesByNumber() map[int]properties.Process {
	all := map[int]properties.Process{}
	for client := 1; client <= s.Clients; client++ {
		role, instance := roleOf(s.Roles, client)
		all[client] = properties.Process{Role: cmp.Or(role.Name, "client"), Instance: cmp.Or(instance, client)}
	}
	servers := s.service().Roles
	for server := 1; server <= count(servers); server++ {
		role, instance := roleOf(servers, server)
		all[history.ServerAsClient(server)] = properties.Process{Role: role.Name, Instance: instance}
	}
	return all
}
