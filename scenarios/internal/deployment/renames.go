package deployment

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
)

const unsyncedRename history.WarningKind = "unsynced-rename"

// unsyncedRenames returns the warnings for a pass that may be due to the guarantees of ext4.
func (d *Deployment) unsyncedRenames() (all []history.Warning) {
	for i, g := range d.guests {
		if file := g.UnsyncedRename(); file != "" {
			all = append(all, history.Warning{
				Kind: unsyncedRename, Subject: d.roles[i],
				Message: fmt.Sprintf("%s renamed a file to %q and never synced its directory; the run assumed ext4, which keeps renames in order", d.roles[i], file),
				Remedy:  "to test with only what POSIX promises, give the role disk: strict",
			})
		}
	}
	return all
}
