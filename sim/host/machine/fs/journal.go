package fs

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// journal is the changes of metadata that are not yet durable, oldest first.
type journal struct {
	pending []change
	count   int         // of all changes ever; the last one has this number
	running transaction // empty unless zeros are limited to tails
}

// change is one atomic step. A rename has two edits, and a truncation none.
type change struct {
	number int
	edits  []edit
	// needs are nodes whose earlier changes must be durable with this one, or a crash would cut files off the tree.
	needs []*node
	// In mode Ext4, file has its size as of mark when the change is durable, and its data too unless this is a truncation.
	file *node
	mark int

	age     int // in calls of Tick
	request request
}

// edit makes a name refer to a node, or with nil to nothing.
type edit struct {
	slot
	to *node
}

// slot is a name in a directory.
type slot struct {
	dir  *node
	name string
}

func (e edit) apply(entries map[string]*node) {
	if e.to == nil {
		delete(entries, e.name)
	} else {
		entries[e.name] = e.to
	}
}

func (j *journal) add(c change) {
	j.count++
	c.number = j.count
	j.pending = append(j.pending, c)
}

// join notes that the running transaction has metadata that is needed to read a file. Any sync of the file then commits
// all changes so far.
func (j *journal) join(n *node) { n.journaled, n.dataJournaled = j.count, j.count }

// change alters names as processes see them.
func (m *Mount) change(op history.DiskOp, path, to string, c change) {
	d, now := m.disk, m.env.Now()
	c.request = m.request(op, 0, 0)
	c.request.path, c.request.to = path, to
	d.record(c.request, nil, 0)
	d.journal.add(c)
	for _, e := range c.edits {
		if old := e.dir.entries[e.name]; old != nil {
			old.links--
			old.changed = now
		}
		if n := e.to; n != nil {
			n.links++
			n.parent, n.name, n.changed, n.journaled = e.dir, e.name, now, d.journal.count
		}
		e.apply(e.dir.entries)
		e.dir.touch(now)
		e.dir.journaled = d.journal.count
	}
	if d.config.Mode == Volatile {
		d.journal.pending = nil
	}
}

// commitUpTo makes durable all changes up to a number.
func (j *journal) commitUpTo(number int) {
	if len(j.pending) > 0 && j.pending[0].number <= number {
		j.commit(func(c *change) bool { return c.number <= number })
	}
}

// commit makes durable the wanted changes, and those that they depend on.
func (j *journal) commit(wanted func(*change) bool) {
	chosen, rest := j.closure(wanted), j.pending[:0]
	for i, c := range j.pending {
		if chosen[i] {
			c.persist()
		} else {
			rest = append(rest, c)
		}
	}
	clear(j.pending[len(rest):])
	j.pending = rest
}

// closure marks the wanted changes and what they depend on: earlier changes of the same names, and of the nodes that they need.
func (j *journal) closure(wanted func(*change) bool) []bool {
	chosen := make([]bool, len(j.pending))
	slots, nodes := map[slot]bool{}, map[*node]bool{}
	needed := func(e edit) bool { return slots[e.slot] || nodes[e.to] || nodes[e.dir] && e.dir.links == 0 }
	for i := len(j.pending) - 1; i >= 0; i-- {
		c := &j.pending[i]
		if chosen[i] = wanted(c) || slices.ContainsFunc(c.edits, needed); !chosen[i] {
			continue
		}
		for _, e := range c.edits {
			slots[e.slot] = true
		}
		for _, n := range c.needs {
			nodes[n] = true
		}
	}
	return chosen
}

func (c *change) persist() {
	for _, e := range c.edits {
		e.apply(e.dir.persisted)
	}
	switch {
	case c.file == nil:
	case len(c.edits) == 0:
		c.file.medium.SyncSize(c.mark)
	default:
		c.file.syncTo(c.mark)
	}
}

// alters reports whether the change is to the entries of a directory.
func (c *change) alters(dir *node) bool {
	return slices.ContainsFunc(c.edits, func(e edit) bool { return e.dir == dir })
}
