package fs

// nodeSize is about what an empty file or directory takes.
const nodeSize = 1024

// grows reports whether a call may make the disk hold up to so many more bytes.
func (m *Mount) grows(bytes int) bool { return m.env.Grows == nil || m.env.Grows(bytes) }

// Usage returns how many bytes the disk holds: the pages of its files, also of removed ones that are open or that a power
// loss could bring back, and what unsynced writes have replaced. Holes and reserved space take none.
func (d *Disk) Usage() (bytes int) {
	seen := map[*node]bool{}
	var count func(n *node)
	count = func(n *node) {
		if n == nil || seen[n] {
			return
		}
		seen[n] = true
		bytes += nodeSize + len(n.pages)*pageSize + n.medium.Held()
		for _, entries := range []map[string]*node{n.entries, n.persisted} {
			for _, child := range entries { //tidy:order-free it adds
				count(child)
			}
		}
	}
	count(d.top)
	for _, c := range d.journal.pending {
		for _, e := range c.edits {
			count(e.to)
		}
	}
	if d.mount != nil {
		for _, f := range d.mount.open {
			count(f.node)
		}
	}
	return bytes
}
