package fs

import "slices"

// deviceCache is the volatile cache of the drive, in mode Ext4. A write under O_DIRECT is there when it returns. Each sync
// and each commit of the journal flushes the whole cache, so it makes such writes durable whichever file they were to.
type deviceCache struct {
	writes []directWrite // oldest first
	count  int           // of all writes ever; the last one has this number
}

type directWrite struct {
	marked
	span   // of bytes
	number int
	age    int // in calls of Tick
}

// add records the write that has just changed a file.
func (c *deviceCache) add(n *node, bytes span) {
	c.count++
	c.writes = append(c.writes, directWrite{marked: marked{n, n.medium.Mark()}, span: bytes, number: c.count})
}

// flush makes the data of the writes up to a number durable. If one has extended its file, the size still waits for the journal.
func (c *deviceCache) flush(number int) {
	c.writes = slices.DeleteFunc(c.writes, func(w directWrite) bool {
		if w.number > number {
			return false
		}
		w.node.medium.SyncOverwrites(w.mark, w.from/w.node.sector, w.to/w.node.sector)
		return w.to <= w.node.medium.DurableSize()
	})
}

// tick makes the writes durable, with the size of their file, that the journal has committed by now.
func (c *deviceCache) tick() {
	for i := range c.writes {
		c.writes[i].age++
	}
	c.writes = slices.DeleteFunc(c.writes, func(w directWrite) bool {
		if w.age >= journalTicks {
			w.node.syncRange(w.mark, w.from, w.to)
		}
		return w.age >= journalTicks
	})
}
