package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

const (
	// warmUpWrites exceeds the number of calls after which a JVM that warms up has compiled a method.
	warmUpWrites = 50
	// maxWarmUpWrites bounds those of an edited plan.
	maxWarmUpWrites = 10_000
)

// gainsFromWarmUp reports whether the servers of a ready workload are JVMs, which would otherwise interpret the same code in each
// copy of a snapshot. A scenario with other clients has no warm-up, because no fault would reach those that run during it.
func (d *draft) gainsFromWarmUp() bool {
	s := d.scenario
	w := s.System.ReadyWorkload()
	if !w.MayWarmUp() || len(s.Roles) > 1 || s.System.AwaitsReport {
		return false
	}
	servers := slices.DeleteFunc(s.commandsForRunner(), func(r resolved.Role) bool { return r.Name != w.Servers })
	return len(deployment.JavaRoles(servers, d.rules)) > 0
}

// mayBranchWarm reports whether the clients of a plan are in its snapshot, and may go on loading classes after it.
func (b *binding) mayBranchWarm() bool {
	return b.plan.SharesJVMs() && b.scenario.Production && b.aimsAtRequests() && !b.plan.hasNoService() && !b.startsServersLate()
}

// branchWarm lets the plan of a pattern's own run share the warm-up of its clients, unless its faults need that time.
func (d *draft) branchWarm(pattern string, root *patterns.Observation) {
	p := d.plan
	if root == nil || root.Warm == 0 || time.Duration(root.Warm) > d.scenario.Faults.Until/2 || !d.mayBranchWarm() {
		return
	}
	if faults, ok := root.AfterWarmUp(pattern, p.Faults); ok {
		p.Faults, p.Root.Warm = faults, root.Warm
	}
}

// SharesJVMs reports whether the clients are JVMs of a shared start-up.
func (p *Plan) SharesJVMs() bool { return p.LeanJVM && p.Root != nil && p.Root.Clients > 0 }
