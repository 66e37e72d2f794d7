package properties

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// transaction is one step of the committed order.
type transaction struct {
	recorded.Commit
	millis  int64
	changes []change
	links   []link // set when it is applied
}

// link is a node that a transaction added to its parent, or removed from it.
type link struct {
	child *entry
	added bool
}

// change is what a transaction did to one node.
type change struct {
	fact  *history.Fact // NodeChanged
	owner int
}

// state is a cursor in the committed order: the tree after one transaction, changed in place.
type state struct {
	entries map[string]*entry
	readers []*Tree
	// hidden counts the children of the root that the tree leaves out: ZooKeeper's own /zookeeper.
	hidden int32
	reader *Tree // of the property that is running

	processes map[int]Process // by the number in history.Op.Client

	step    int          // counts the transactions
	last    *transaction // nil if none has led to this state
	touched []*entry     // those of which it changed an aspect
}

// entry is a path that has existed or has been read. It is never removed, so a read of a missing node is tracked like any other.
type entry struct {
	state      *state
	id         int
	now        version
	path, name string
	children   []Znode // sorted by name
	existed    bool

	before    version // as it was before the latest of the edits
	lastEdits [aspects]edit
}

// edit is the latest change of one aspect.
type edit struct {
	step int
	by   *transaction
	fact *history.Fact
	was  version // the node before that transaction
}

type version struct {
	entry  *entry
	exists bool
	data   string
	owner  int
	stat   wire.Stat
}

// newState returns one that a replay has yet to reset.
func newState(readers []*Tree) *state {
	s := &state{entries: map[string]*entry{}, readers: readers}
	for _, t := range readers {
		t.state = s
	}
	return s
}

// reset returns to the tree before the first transaction.
func (s *state) reset(initial []history.Znode) {
	for _, e := range s.entries { //tidy:order-free clears each
		e.now, e.children, e.lastEdits = version{entry: e}, nil, [aspects]edit{}
	}
	root := s.entry("/")
	root.now.exists, root.existed = true, true
	root.now.stat = wire.Stat{NumChildren: s.hidden, Cversion: -s.hidden} // no transaction has created those
	s.begin(&transaction{})
	for _, z := range initial {
		e := s.entry(string(z.Path))
		if !e.now.exists {
			s.create(e, change{})
		}
		e.now.data, e.now.stat.DataLength, e.now.stat.Version = string(z.Data), int32(len(z.Data)), z.Version
	}
	for i := range initial { // only now, because each child has changed its parent's
		if stat := initial[i].Stat; stat != (wire.Stat{}) {
			s.entry(string(initial[i].Path)).now.stat = stat
		}
	}
	s.begin(nil)
}

func (s *state) entry(path string) *entry {
	e := s.entries[path]
	if e == nil {
		e = &entry{state: s, path: strings.Clone(path), id: len(s.entries)}
		e.name, e.now.entry = wire.Path(e.path).Base(), e
		s.entries[e.path] = e
		for _, t := range s.readers {
			t.readAt = append(t.readAt, [aspects]uint64{})
		}
	}
	return e
}

func (s *state) parent(e *entry) *entry { return s.entry(string(wire.Path(e.path).Parent())) }

func (s *state) begin(x *transaction) { s.step, s.last, s.touched = s.step+1, x, s.touched[:0] }

// changed reports whether the last transaction changed an aspect.
func (s *state) changed(e *entry, a aspect) bool { return e.lastEdits[a].step == s.step }

// wrote reports whether the last transaction wrote a node that matches a pattern.
func (s *state) wrote(e *entry, pattern string) bool {
	return s.changed(e, content) && matches(pattern, e.path)
}

// touch must be called before an aspect is changed.
func (s *state) touch(e *entry, a aspect, c change) {
	if !s.changed(e, content) && !s.changed(e, listing) {
		e.before = e.now
		s.touched = append(s.touched, e)
	}
	e.lastEdits[a] = edit{step: s.step, by: s.last, fact: c.fact, was: e.before}
}

func (s *state) apply(x *transaction) {
	s.begin(x)
	transient := map[*entry]bool{}
	for _, c := range x.changes {
		switch e := s.entry(string(c.fact.Path)); {
		case !c.fact.Guest.Missing:
			s.write(e, c)
		case e.now.exists && e.path != "/":
			s.remove(e, c)
		case s.hidden > 0 && !s.changed(e, content) && !transient[e]:
			transient[e] = true
			s.countTransient(e, c)
		}
	}
}

// countTransient counts a node that one multi has created and deleted. Servers report it only as missing.
func (s *state) countTransient(e *entry, c change) {
	if parent := s.parent(e); parent.now.exists {
		s.relist(parent, parent.children, c)
		s.relist(parent, parent.children, c)
	}
}

func (s *state) write(e *entry, c change) {
	if e.now.exists {
		s.touch(e, content, c)
		e.now.stat.Version++
	} else {
		s.create(e, c)
	}
	e.now.data, e.now.owner = c.fact.Guest.Data, c.owner
	if whole := c.fact.Guest.Whole; whole != nil {
		e.now.data = string(whole)
	}
	stat := &e.now.stat
	stat.Mzxid, stat.Mtime = wire.Zxid(s.last.Zxid), s.last.millis
	stat.DataLength, stat.EphemeralOwner = int32(len(e.now.data)), c.fact.Session
}

func (s *state) create(e *entry, c change) {
	parent := s.parent(e)
	if !parent.now.exists { // a service with flat keys reports no directories
		s.create(parent, c)
	}
	s.touch(e, content, c)
	z := wire.Zxid(s.last.Zxid)
	e.now.exists, e.existed = true, true
	e.now.stat = wire.Stat{Czxid: z, Pzxid: z, Ctime: s.last.millis}
	s.last.links = append(s.last.links, link{e, true})
	s.relist(parent, slices.Insert(parent.children, parent.position(e), Znode{&e.now}), c)
}

func (s *state) remove(e *entry, c change) {
	s.touch(e, content, c)
	e.now = version{entry: e}
	parent := s.parent(e)
	i := parent.position(e)
	s.last.links = append(s.last.links, link{e, false})
	s.relist(parent, slices.Delete(parent.children, i, i+1), c)
}

func (s *state) relist(e *entry, children []Znode, c change) {
	s.touch(e, listing, c)
	stat := &e.now.stat
	stat.NumChildren += int32(len(children) - len(e.children))
	stat.Cversion, stat.Pzxid = stat.Cversion+1, wire.Zxid(s.last.Zxid)
	e.children = children
}

func (e *entry) position(child *entry) int {
	i, _ := slices.BinarySearchFunc(e.children, child.name, func(n Znode, name string) int { return strings.Compare(n.Name(), name) })
	return i
}
