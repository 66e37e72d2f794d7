package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

const (
	// warmUpWrites exceeds the number of calls after which a JVM that warms up has compiled a method.
	warmUpWrites = 50
	// maxWarmUpWrites bounds those of an edited plan.
	maxWarmUpWrites = 10_000
)

// gainsFromWarmUp reports whether the servers of a ready workload are JVMs, which would otherwise interpret the same code in each
// copy of a snapshot. A scenario with other clients has no warm-up, because no fault would reach those that run during it.
func (s *Scenario) gainsFromWarmUp(p *Plan) bool {
	w := s.System.ReadyWorkload()
	if !w.MayWarmUp() || len(s.Roles) > 1 || s.System.AwaitsReport {
		return false
	}
	servers := slices.DeleteFunc(s.commandsForRunner(), func(r resolved.Role) bool { return r.Name != w.Servers })
	return len(deployment.JavaRoles(servers, p.rules())) > 0
}
