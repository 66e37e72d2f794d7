package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A hunt of a costly system may have only a dozen runs, and independent draws would often leave out a case that every such
// system must survive. So those cases take turns by seed, and any few consecutive seeds have them.

// takeTurns returns the default faults of a scenario file, changed for the case that a seed has, if it has one.
func (s *Scenario) takeTurns(key rng.Key, seed uint64, faults []fault.Clause) []fault.Clause {
	switch roles := s.neededRoles(); {
	case s.Faults.Max == 0:
	case seed%3 == 2:
		return s.System.OpenWithAction(key.Of("opening"), seed/3, s.Faults, faults)
	case seed%6 == 3 && len(roles) > 0:
		return s.cluster().CrashOnly(key.Of("one role"), roles[seed/6%uint64(len(roles))].servers, faults)
	}
	return faults
}

// neededRoles returns the roles of servers that faults may select, and on which other servers depend. If the file names no
// such dependency, any of several roles may be one.
func (s *Scenario) neededRoles() []serverRole {
	targets := slices.DeleteFunc(s.serverRoles(), func(r serverRole) bool { return !s.System.IsTarget(r.name) })
	if len(targets) < 2 {
		return nil
	}
	needed := slices.DeleteFunc(slices.Clone(targets), func(r serverRole) bool {
		return !slices.ContainsFunc(s.System.Roles, func(o deploy.Role) bool { return o.Server && slices.Contains(o.DependsOn, r.name) })
	})
	if len(needed) == 0 {
		return targets
	}
	return needed
}
