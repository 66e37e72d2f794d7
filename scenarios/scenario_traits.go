package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

// This file decides what each role is. Patterns, the runner and the checkers get their answers from here.

// serves reports whether the processes of a role of servers answer in a protocol that no built-in client speaks.
func (s *Service) serves(r Role) bool {
	isGuest := r.kind() != nil || s.Server == nil
	return isGuest && s.Client == nil && s.observed() == nil
}

func (s *Service) hasServingRole() bool { return slices.ContainsFunc(s.Roles, s.serves) }

// serverTraits returns those of a role of servers.
func (s *Scenario) serverTraits(r Role) resolved.Traits {
	return resolved.Traits{Serves: s.service().serves(r)}
}

// clientTraits returns those of the clients.
func (s *Scenario) clientTraits() resolved.Traits {
	calls := s.service().hasServingRole()
	return resolved.Traits{Calls: calls, UsesZooKeeper: !calls}
}
