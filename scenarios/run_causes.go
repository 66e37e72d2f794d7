package scenarios

import (
	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// relateFindings says which findings are a library's defect, which follow from another, and which are in a dependency. It changes
// no signature.
func (set *CheckerSet) relateFindings(log *history.Log, out *outcome.Outcome) {
	defects.Name(log, out)
	if log.End == nil || !set.plan.GuestServers || len(out.Findings()) == 0 {
		return
	}
	roles := set.signatureRoles()
	roles.LinkCauses(log, out.Checks)
	for _, c := range out.Checks {
		for i := range c.Findings {
			f := &c.Findings[i]
			if process := roles.FailedProcess(log, f); set.isDependency(log, roles, process) {
				f.Dependency = &recorded.UsedRole{Role: roles[process], Spare: set.scenario.sparedWith(roles[process])}
			}
		}
	}
}

// isDependency reports whether a process is a server that another role uses. The clients of a ready workload do not count,
// because what they use is under test.
func (set *CheckerSet) isDependency(log *history.Log, roles runchecks.Roles, process int) bool {
	clients := set.plan.Clients
	if s := set.scenario; s.System.ReadyWorkload() != nil && len(s.Roles) > 0 {
		clients = count(s.Roles[:len(s.Roles)-1])
	}
	for user := -set.plan.Servers; user <= clients; user++ {
		if user != 0 && roles[user] != roles[process] && runchecks.Uses(log, user, process) {
			return true
		}
	}
	return false
}

// sparedWith returns the spared roles and one more. It returns nil without a scenario file, if that role is spared already, or if
// no other would be left for the faults.
func (s *Scenario) sparedWith(role string) (spared []string) {
	if s.System == nil {
		return nil
	}
	for _, r := range s.System.Roles {
		if r.Spared && r.Name == role {
			return nil
		}
		if r.Spared || r.Name == role {
			spared = append(spared, r.Name)
		}
	}
	if len(spared) == len(s.System.Roles) {
		return nil
	}
	return spared
}
