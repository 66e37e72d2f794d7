package fs

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/crashmodel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// ext4 journals the size of a buffered append ahead of its data only within a block that is already allocated
// (ext4_da_do_write_end). If the journal commits before the file is synced, a power loss leaves zeros from the end of the
// durable data to the end of that block at most. No data follows them.

// LimitZerosToTails makes those the only zeros that lost appends and truncations leave. The disk must have no files yet.
func (d *Disk) LimitZerosToTails() { d.onlyZeroTails = true }

// transaction is the journal's running transaction, as far as it holds sizes that are ahead of their data.
type transaction struct {
	began clock.Instant
	files map[*node]bool // appended to since the last commit, and since their last sync began
}

// add must be called before the file grows.
func (t *transaction) add(n *node, now clock.Instant) {
	t.commitIfDue(now)
	if t.files == nil {
		t.began, t.files = now, map[*node]bool{}
	}
	t.files[n] = true
}

// commitIfDue is the journal's timer. It starts with the transaction, so it never fires between frequent syncs.
func (t *transaction) commitIfDue(now clock.Instant) {
	if now.Sub(t.began) >= TickInterval {
		t.commit()
	}
}

func (t *transaction) commit() {
	for n := range t.files { //tidy:order-free each file changes only itself
		n.committedSize = n.size
	}
	t.files = nil
}

// beginSync notes a sync of one node. It writes that node's data first, so its commit exposes only the other files.
func (t *transaction) beginSync(n *node, now clock.Instant, commits bool) {
	t.commitIfDue(now)
	delete(t.files, n)
	if commits {
		t.commit()
	}
}

// zeroTailEnd returns the size up to which a power loss can leave zeros after the durable data, if it can leave any.
func (f *content) zeroTailEnd() (end int, possible bool) {
	durable := f.medium.DurableSize()
	end = min(f.committedSize, pagesFor(durable)*pageSize)
	awaitsResize := slices.ContainsFunc(f.unsynced, func(r request) bool {
		return r.resizes() && r.mark >= f.medium.DurableMark()
	})
	return end, end > durable && !awaitsResize
}

// leaveZeroTail reports whether it has recovered the file with zeros at its end. It does so in half of the cases that allow
// it: many servers refuse such a file, and that run cannot show a lost write.
func (c *crash) leaveZeroTail(f *node, path string, key rng.Key) bool {
	end, possible := f.zeroTailEnd()
	if !possible || c.noZeroTails || key.Of("zero tail").Chance(1, 2) {
		return false
	}
	choice := f.medium.ChooseUpTo(key, f.sectorData, f.medium.DurableMark())
	for _, loss := range f.undone(choice, path) {
		inTail := loss.Offset < int64(end) && loss.Offset+loss.Length > int64(choice.Size)
		loss.Zeros = loss.Zeros || loss.Op == history.DiskWrite && inTail
		c.Undone = append(c.Undone, loss)
	}
	c.Amount += f.become(choice)
	f.size, f.medium = end, crashmodel.NewFile(f.sector, end)
	return true
}
