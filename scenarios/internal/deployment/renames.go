package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// unsyncedRenames returns the warnings for a pass that may be due to the guarantees of ext4.
func (d *Deployment) unsyncedRenames() (all []history.Warning) {
	for i, g := range d.guests {
		if file := g.UnsyncedRename(); file != "" && d.isUsersRole(d.roles[i]) {
			all = append(all, history.Warning{
				Kind: warnings.PartlyTested, Subject: d.roles[i],
				Message: fmt.Sprintf("%s renamed a file to %q and never synced its directory; the run assumed ext4, which keeps renames in order", d.roles[i], file),
				Remedy:  "to test with only what POSIX promises, give the role disk: strict",
			})
		}
	}
	return all
}

// isUsersRole reports whether a scenario file describes the role, and so can choose its disk. Apache's servers are ours.
func (d *Deployment) isUsersRole(name string) bool {
	s := d.scenario.System
	return s != nil && slices.ContainsFunc(s.Roles, func(r deploy.Role) bool { return r.Name == name && !r.Dependency })
}
