package fs

// Notice reports something that has happened to a file or in a directory, as inotify does.
type Notice struct {
	Inode  uint64
	What   uint32 // one of the constants below, perhaps with OfDirectory
	Cookie uint32 // is the same for both halves of a rename
	Name   string // in the directory; empty if it is about the inode itself
}

// What a Notice reports, with the values of inotify.
const (
	Accessed uint32 = 1 << iota
	Modified
	AttributesChanged
	ClosedWritable
	ClosedUnwritable
	Opened
	MovedFrom
	MovedTo
	Created
	Deleted
	SelfDeleted
	SelfMoved

	OfDirectory uint32 = 0x40000000
)

func (m *Mount) notify(n *node, what, cookie uint32, name string) {
	if m.env.Notify != nil {
		m.env.Notify(Notice{n.number, what, cookie, name})
	}
	for _, other := range m.others() {
		if other.env.Notify != nil {
			other.env.Notify(Notice{n.number, what, cookie, name})
		}
	}
}

func (n *node) directoryBit() uint32 {
	if n.kind == directory {
		return OfDirectory
	}
	return 0
}

// notifyEntry reports to a directory what has happened to a node in it.
func (m *Mount) notifyEntry(e entry, what, cookie uint32) {
	m.notify(e.dir, what|e.node.directoryBit(), cookie, e.name)
}

// notifyBoth reports to the directory that has a node, and to the node itself.
func (m *Mount) notifyBoth(e entry, what uint32) {
	if e.special() {
		e.slot = e.node.lastEntry().slot
	}
	if e.dir != e.node {
		m.notifyEntry(e, what, 0)
	}
	m.notify(e.node, what|e.node.directoryBit(), 0, "")
}

func (n *node) lastEntry() entry { return entry{slot{n.parent, n.name}, n} }

func (f *File) notify(what uint32) {
	if f.flags&PathOnly == 0 {
		f.mount.notifyBoth(entry{f.slot, f.node}, what)
	}
}

// notifyUnlinked reports that a node has lost a name. A file ends when it has none and is closed.
func (m *Mount) notifyUnlinked(n *node) {
	if n.kind != directory {
		m.notify(n, AttributesChanged, 0, "")
	}
	m.notifyIfGone(n)
}

func (m *Mount) notifyIfGone(n *node) {
	if n.links > 0 {
		return
	}
	for _, f := range m.open {
		if f.node == n {
			return
		}
	}
	m.notify(n, SelfDeleted, 0, "")
}

func (m *Mount) notifyMoved(from entry, to slot) {
	m.moves++
	m.notifyEntry(from, MovedFrom, m.moves)
	m.notifyEntry(entry{to, from.node}, MovedTo, m.moves)
}
