package host

import (
	"github.com/zoobreak/zoobreak/internal/invariant"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/txnlog"
)

// AuditDisk fails an assertion if the data directory holds more than it should, or less than the server has in memory.
// It checks nothing, and returns false, while the disk is busy.
func (h *Host) AuditDisk() (idle bool) {
	if h.busy || h.halted {
		return false
	}
	h.files.Audit(h.env.Disk)
	img, _, _, err := txnlog.Recover(h.env.Disk, txnlog.Config{})
	found := node.Image{AcceptedEpoch: img.AcceptedEpoch, CurrentEpoch: img.CurrentEpoch, Tree: img.Tree, Log: img.Log}
	if err == nil && img.Configuration != "" {
		found.Config, err = quorum.Parse(img.Configuration)
	}
	invariant.That(err == nil, "a running server could restart from its disk\n%v", err)
	h.node.AuditImage(found)
	return true
}
