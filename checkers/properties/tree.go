package properties

import (
	"cmp"
	"fmt"
	"iter"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// Tree is the committed state, as one property reads it.
type Tree struct {
	state *state
	// readAt has, by the id of an entry, the value of clock at the last read of each aspect. So a read costs one store.
	readAt [][aspects]uint64
	clock  uint64

	// The rest is about the latest call of the property.
	began    uint64  // the clock at its start; 0 before the first
	results  []Znode // backs the slices that it was given, and is reused by the next call
	globs    []string
	watched  []string // the patterns given to Changes
	volatile bool     // it saw the transaction itself, so the next one changes what it read
	sawNode  bool     // it, or an earlier call, read a node that existed then or before
}

// aspect is a part of a node that can be read and changed by itself.
type aspect uint8

const (
	content aspect = iota
	listing
	aspects
)

type read struct {
	entry  *entry
	aspect aspect
}

func (t *Tree) begin() {
	t.clock++
	t.began, t.volatile, t.state.reader = t.clock, false, t
	t.results, t.globs, t.watched = t.results[:0], t.globs[:0], t.watched[:0]
}

// ForgetReads starts the current call of a property again.
func ForgetReads(t *Tree) { t.begin() }

func (t *Tree) note(e *entry, a aspect) {
	t.clock++
	t.readAt[e.id][a] = t.clock
}

func (t *Tree) hasRead(e *entry, a aspect) bool { return t.readAt[e.id][a] > t.began }

// reads returns those of the latest call, the last one first.
func (t *Tree) reads() (all []read) {
	for _, e := range t.state.entries { //tidy:order-free sorted below
		for a := range aspects {
			if t.hasRead(e, a) {
				all = append(all, read{e, a})
			}
		}
	}
	slices.SortFunc(all, func(a, b read) int {
		return cmp.Compare(t.readAt[b.entry.id][b.aspect], t.readAt[a.entry.id][a.aspect])
	})
	return all
}

// result takes t.results with some nodes appended, and returns those. The property may sort them or append to them.
func (t *Tree) result(extended []Znode) []Znode {
	added := slices.Clip(extended[len(t.results):])
	t.results = extended
	return added
}

func (t *Tree) lookUp(path string, a aspect) *entry {
	requireAbsolute(path)
	e := t.state.entry(path)
	t.note(e, a)
	t.sawNode = t.sawNode || e.existed
	return e
}

// Get returns the node at a path, which need not exist.
func (t *Tree) Get(path string) Znode { return Znode{&t.lookUp(path, content).now} }

// Children returns the children of a node, sorted by name. A missing node has none.
func (t *Tree) Children(path string) []Znode {
	return t.result(append(t.results, t.lookUp(path, listing).children...))
}

// Glob returns the nodes that match a pattern of path.Match, in the order of the tree.
func (t *Tree) Glob(pattern string) []Znode {
	requirePattern(pattern)
	t.globs = append(t.globs, pattern)
	found := t.result(t.glob(t.results, "", pattern))
	t.sawNode = t.sawNode || len(found) > 0
	return found
}

const wildcards = `*?[\`

// glob appends the matches of dir+pattern. It lists only the parents of elements that have a wildcard.
func (t *Tree) glob(found []Znode, dir, pattern string) []Znode {
	wild := strings.IndexAny(pattern, wildcards)
	if wild < 0 {
		if n := t.Get(dir + pattern); n.v.exists {
			found = append(found, n)
		}
		return found
	}
	slash := strings.LastIndexByte(pattern[:wild], '/')
	element, _, _ := strings.Cut(pattern[slash+1:], "/")
	rest := pattern[slash+1+len(element):]
	if dir += pattern[:slash]; dir == "" {
		dir = "/"
	}
	parent := t.state.entry(dir)
	t.note(parent, listing)
	if element == "*" && rest == "" {
		return append(found, parent.children...)
	}
	for _, child := range parent.children {
		switch {
		case element != "*" && !matches(element, child.Name()):
		case rest == "":
			found = append(found, child)
		default:
			found = t.glob(found, child.Path(), rest)
		}
	}
	return found
}

// Changes yields each node that the last transaction created, set or deleted and that matches a pattern, before and after.
func (t *Tree) Changes(pattern string) iter.Seq2[Znode, Znode] {
	requirePattern(pattern)
	t.watched = append(t.watched, pattern)
	return func(yield func(before, after Znode) bool) {
		for _, e := range t.state.touched {
			if !t.state.wrote(e, pattern) {
				continue
			}
			t.note(e, content)
			t.volatile, t.sawNode = true, true
			if !yield(Znode{&e.before}, Znode{&e.now}) {
				return
			}
		}
	}
}

// Author returns the process whose session made the last transaction, or ended with it. It is 0 if there is none.
func (t *Tree) Author() int {
	t.volatile = true
	if t.state.last == nil {
		return 0
	}
	return t.state.last.Author
}

// Process returns the role and the instance, from 1, of a number that Author or Owner has returned. They are "" and 0 for
// a number that no process of the test has, such as 0.
func (t *Tree) Process(number int) (role string, instance int) {
	p := t.state.processes[number]
	return p.Role, p.Instance
}

// Process is one process of a role.
type Process struct {
	Role     string
	Instance int
}

// stale reports whether the last transaction can have changed the result of the latest call.
func (t *Tree) stale() bool {
	if t.began == 0 || t.volatile {
		return true
	}
	for _, e := range t.state.touched {
		for a := range aspects {
			if t.hasRead(e, a) && t.state.changed(e, a) {
				return true
			}
		}
		if slices.ContainsFunc(t.watched, func(pattern string) bool { return t.state.wrote(e, pattern) }) {
			return true
		}
	}
	return false
}

// tested reports whether the property has looked at a node that ever existed. "No task is left" rightly finds none in the end.
func (t *Tree) tested() bool {
	if t.sawNode {
		return true
	}
	if slices.ContainsFunc(t.reads(), func(r read) bool { return len(t.globs) == 0 && r.entry.existed }) {
		return true // it listed a node that was created later, and got no children
	}
	for _, e := range t.state.entries { //tidy:order-free looks for any
		if e.existed && slices.ContainsFunc(t.globs, func(pattern string) bool { return matches(pattern, e.path) }) {
			return true
		}
	}
	return false
}

func matches(pattern, name string) bool {
	ok, _ := path.Match(pattern, name) // requirePattern has checked it
	return ok
}

func requireAbsolute(path string) {
	if !strings.HasPrefix(path, "/") {
		panic(fmt.Sprintf("the path %q does not begin with /", strings.Clone(path))) // the clone lets callers keep theirs on the stack
	}
}

func requirePattern(pattern string) {
	requireAbsolute(pattern)
	if _, err := path.Match(pattern, ""); err != nil {
		panic(fmt.Sprintf("the pattern %q is malformed; see path.Match", pattern))
	}
	if strings.Contains(pattern, "**") {
		panic(fmt.Sprintf("the pattern %q has **; write one * for each level", pattern))
	}
}

// Znode is a node of a Tree. The zero value does not exist.
type Znode struct{ v *version }

var noVersion version

func (n Znode) read(a aspect) *version {
	if n.v == nil {
		return &noVersion
	}
	n.v.entry.state.reader.note(n.v.entry, a)
	return n.v
}

// Peek returns the content of a node of a tree, and does not count as a read.
func Peek(n Znode) (exists bool, data string, owner int) { return n.v.exists, n.v.data, n.v.owner }

// Path returns the whole path.
func (n Znode) Path() string {
	if n.v == nil {
		return ""
	}
	return n.v.entry.path
}

// Name returns the last element of the path.
func (n Znode) Name() string {
	if n.v == nil {
		return ""
	}
	return n.v.entry.name
}

// String returns the path.
func (n Znode) String() string { return n.Path() }

// Exists reports whether there is such a node.
func (n Znode) Exists() bool { return n.read(content).exists }

// Data returns all of its data.
func (n Znode) Data() string { return n.read(content).data }

// Owner returns the process that owns an ephemeral node, as history.Op.Client. It is 0 for any other node.
func (n Znode) Owner() int { return n.read(content).owner }

// Stat returns what a client would be told, but for Aversion: histories do not record ACLs.
func (n Znode) Stat() wire.Stat {
	n.read(listing)
	return n.read(content).stat
}
