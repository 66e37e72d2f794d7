package fs

import "time"

// TickInterval is how often Tick is due. It is Linux's default of dirty_writeback_centisecs, and ext4's of commit.
const TickInterval = 5 * time.Second

// The number of ticks after which a change is written back. Each is one more than its age needs, since the first may come at once.
const (
	dataTicks    = int(30*time.Second/TickInterval) + 1 // dirty_expire_centisecs
	journalTicks = 2
)

// Tick writes back what has been unsynced for long: all data of a file whose oldest change is 30 s old,
// and changes of names after 30 s, or in mode Ext4 these and direct writes after 5 s. Nothing is written while the disk fails.
func (d *Disk) Tick() {
	if d.has(FailSyncs) || d.has(FailWrites) {
		return
	}
	d.absorbAll()
	d.device.tick()
	aged := map[*node]bool{}
	d.eachFile(func(_ string, n *node) {
		if aged[n] || !n.medium.Unsynced() {
			return
		}
		aged[n] = true
		if n.age++; n.age >= dataTicks {
			n.syncTo(n.medium.Mark())
			if d.config.Mode == Ext4 {
				d.journal.commitUpTo(n.journaled)
			}
		}
	})
	due := dataTicks
	if d.config.Mode == Ext4 {
		due = journalTicks
	}
	for i := range d.journal.pending {
		d.journal.pending[i].age++
	}
	d.journal.commit(func(c *change) bool { return c.age >= due })
}

// WriteBack makes everything durable at once.
func (d *Disk) WriteBack() {
	d.absorbAll()
	d.eachFile(func(_ string, n *node) { n.syncTo(n.medium.Mark()) })
	d.journal.commitUpTo(d.journal.count)
}
