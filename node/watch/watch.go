package watch

import (
	"slices"

	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// Mode is how long and how far a watch sees.
type Mode uint8

// The modes. In ZooKeeper 3.8 a watcher has one mode per path in each table, and the last one
// registered wins: a getData with a watch turns a persistent watch into a one-time watch. In 3.9
// it can have all of them at once (ZOOKEEPER-4466).
const (
	Once Mode = iota
	Persistent
	Recursive // persistent, and sees what happens below the path too
)

// Table is all watches of one server. A watcher is a connection: watches die with it.
type Table struct {
	Bugs    bugs.Set // switched on
	Version wire.Version
	data    watches
	child   watches
}

// watches is one of the two tables.
type watches struct {
	on        map[wire.Path][]armed
	paths     map[uint64]map[wire.Path]struct{} // of each watcher
	recursive int                               // while there are none, nobody looks further up
}

type armed struct {
	watcher uint64
	modes   modes
}

// modes is a set of Mode.
type modes uint8

const anyMode modes = 1<<Once | 1<<Persistent | 1<<Recursive

func (m Mode) set() modes { return 1 << m }

func (s modes) has(m Mode) bool { return s&m.set() != 0 }

// New returns a table without watches.
func New() *Table { return &Table{data: newWatches(), child: newWatches()} }

func newWatches() watches {
	return watches{on: map[wire.Path][]armed{}, paths: map[uint64]map[wire.Path]struct{}{}}
}

// Data registers a watcher for creation, deletion and data changes of a path, once.
func (t *Table) Data(p wire.Path, watcher uint64) { t.add(&t.data, p, watcher, Once) }

// Child registers a watcher for deletion of a path and for changes of its children, once.
func (t *Table) Child(p wire.Path, watcher uint64) { t.add(&t.child, p, watcher, Once) }

// Add registers a persistent or recursive watch. From 3.9 on, a recursive one is only in the data table.
func (t *Table) Add(p wire.Path, watcher uint64, m Mode) {
	t.add(&t.data, p, watcher, m)
	if m != Recursive || !behaviors.Of(t.Version).WatchesByKind {
		t.add(&t.child, p, watcher, m)
	}
}

func (t *Table) add(to *watches, p wire.Path, watcher uint64, m Mode) {
	if behaviors.Of(t.Version).WatchesByKind {
		to.set(p, watcher, to.get(p, watcher)|m.set())
	} else {
		to.set(p, watcher, m.set())
	}
}

// selected returns the modes that a watcher type means in each table. 3.8 selects whole tables.
func (t *Table) selected(typ wire.WatcherType) (data, child modes) {
	standard := anyMode
	if behaviors.Of(t.Version).WatchesByKind {
		standard = Once.set()
	}
	switch typ {
	case wire.WatcherData:
		return standard, 0
	case wire.WatcherChildren:
		return 0, standard
	case wire.WatcherPersistent:
		return Persistent.set(), Persistent.set()
	case wire.WatcherPersistentRecursive:
		return Recursive.set(), 0
	}
	return anyMode, anyMode
}

// Watches reports whether a watcher has a watch of the type. This deliberately differs from
// ZooKeeper 3.8.0, which also answers yes if only another connection watches the path. 3.9 does not.
func (t *Table) Watches(p wire.Path, watcher uint64, typ wire.WatcherType) bool {
	data, child := t.selected(typ)
	return t.data.get(p, watcher)&data != 0 || t.child.get(p, watcher)&child != 0
}

// Remove removes the watches of the type.
func (t *Table) Remove(p wire.Path, watcher uint64, typ wire.WatcherType) {
	data, child := t.selected(typ)
	t.data.set(p, watcher, t.data.get(p, watcher)&^data)
	t.child.set(p, watcher, t.child.get(p, watcher)&^child)
}

// Forget removes everything that a watcher registered.
func (t *Table) Forget(watcher uint64) {
	t.data.forget(watcher)
	t.child.forget(watcher)
}

// Counts returns how many watchers watch something, how many paths are watched, and how
// many watches there are, for those who look after a server. A path in both tables counts
// twice, as in ZooKeeper.
func (t *Table) Counts() (watchers, paths, total int) {
	watchers = len(t.data.paths)
	for w := range t.child.paths { //tidy:order-free counting
		if t.data.paths[w] == nil {
			watchers++
		}
	}
	for _, m := range []*watches{&t.data, &t.child} {
		paths += len(m.on)
		for _, ps := range m.paths { //tidy:order-free counting
			total += len(ps)
		}
	}
	return watchers, paths, total
}

// Event is what one watcher is told, if it may read what has this ACL.
type Event struct {
	Watcher uint64
	Type    wire.EventType
	Path    wire.Path
	ACL     []wire.ACL
}

// Fire removes the watches that a change triggers and returns what their watchers are
// told, in ZooKeeper's order: data watches of the path, child watches of the path, child
// watches of the parent. A watcher is told of a change of a node once.
func (t *Table) Fire(c tree.Change) []Event {
	var out []Event
	tell := func(typ wire.EventType, p wire.Path, list []wire.ACL, watchers []uint64) {
		for i, w := range watchers {
			if !slices.Contains(watchers[:i], w) || t.Bugs.Has(bugs.DeletionsToldTwice) {
				out = append(out, Event{w, typ, p, list})
			}
		}
	}
	told := t.data.trigger(c.Path, c.Type)
	if c.Type == wire.NodeDeleted {
		told = append(told, t.child.trigger(c.Path, c.Type)...)
	}
	tell(c.Type, c.Path, c.ACL, told)
	if c.Type != wire.NodeDataChanged || t.Bugs.Has(bugs.DataChangesChildren) {
		above := c.Path.Parent()
		tell(wire.NodeChildrenChanged, above, c.ParentACL, t.child.trigger(above, wire.NodeChildrenChanged))
	}
	return out
}

// trigger returns who sees an event of a path, and removes the watches that see once. A
// recursive watch does not see ChildrenChanged: it sees the child itself.
func (m *watches) trigger(p wire.Path, typ wire.EventType) (seen []uint64) {
	children := typ == wire.NodeChildrenChanged
	for _, a := range slices.Clone(m.on[p]) {
		if a.modes.has(Once) {
			m.set(p, a.watcher, a.modes&^Once.set())
		}
		if a.modes != Recursive.set() || !children {
			seen = append(seen, a.watcher)
		}
	}
	for above := p; m.recursive > 0 && !children && above != "/"; {
		above = above.Parent()
		for _, a := range m.on[above] {
			if a.modes.has(Recursive) {
				seen = append(seen, a.watcher)
			}
		}
	}
	return seen
}

func (m *watches) find(p wire.Path, watcher uint64) int {
	return slices.IndexFunc(m.on[p], func(a armed) bool { return a.watcher == watcher })
}

func (m *watches) get(p wire.Path, watcher uint64) modes {
	if i := m.find(p, watcher); i >= 0 {
		return m.on[p][i].modes
	}
	return 0
}

// set replaces the modes of a watcher on a path. The empty set removes it.
func (m *watches) set(p wire.Path, watcher uint64, to modes) {
	if to == 0 {
		m.remove(p, watcher)
		return
	}
	m.recursive += count(to)
	if i := m.find(p, watcher); i >= 0 {
		m.recursive -= count(m.on[p][i].modes)
		m.on[p][i].modes = to
		return
	}
	m.on[p] = append(m.on[p], armed{watcher, to})
	if m.paths[watcher] == nil {
		m.paths[watcher] = map[wire.Path]struct{}{}
	}
	m.paths[watcher][p] = struct{}{}
}

func count(s modes) int {
	if s.has(Recursive) {
		return 1
	}
	return 0
}

func (m *watches) remove(p wire.Path, watcher uint64) {
	i := m.find(p, watcher)
	if i < 0 {
		return
	}
	m.recursive -= count(m.on[p][i].modes)
	if m.on[p] = slices.Delete(m.on[p], i, i+1); len(m.on[p]) == 0 {
		delete(m.on, p)
	}
	if delete(m.paths[watcher], p); len(m.paths[watcher]) == 0 {
		delete(m.paths, watcher)
	}
}

func (m *watches) forget(watcher uint64) {
	for p := range m.paths[watcher] { //tidy:order-free each path is treated alike and alone
		m.remove(p, watcher)
	}
}
