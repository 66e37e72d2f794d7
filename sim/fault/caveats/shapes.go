package caveats

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// shapes learns which parts of paths vary. An id such as KQZWTB looks like a word; only the run shows that others take its place.
type shapes struct {
	nodes    map[wire.Path]*usage
	evidence map[slot]int
	known    map[wire.Path]string // the results of shapeOf that still hold
	revision int                  // counts the changes that can alter the shape of a known path
	suffixes suffixes
}

// usage is what the clients have done with a node.
type usage struct {
	client    int  // the first that named it
	transient bool // it is ephemeral, or was deleted
	// fixed says that its name is a constant of the program: a second client has tried to create it.
	fixed bool
	slots []slot // to which it adds evidence
}

// slot is a place in the names of one directory.
type slot struct {
	dir           string // its shape
	before, after string // the other parts of the name
	length        int    // of the part; 0 for any
}

// needed is the evidence with which a slot varies. Each name in it counts once, and a transient one twice. Names that share
// neither a word nor their length may well be the directories of a program.
func (s slot) needed() int {
	switch {
	case s.hasWords():
		return 4
	case s.length > 0:
		return 6
	}
	return 10
}

func (s slot) hasWords() bool { return strings.Trim(s.before+s.after, "*-") != "" }

// slotsOf returns the slots that the i-th part of a name fills.
func slotsOf(dir string, parts, words []string, i int) []slot {
	if words[i] != "*" && slices.Contains(words, "*") { // the name has an id already; see suffixes
		return nil
	}
	anyLength := slot{dir: dir, before: strings.Join(words[:i], "-"), after: strings.Join(words[i+1:], "-")}
	sameLength := anyLength
	sameLength.length = len(parts[i])
	if words[i] == "*" { // numbers beside "ready" do not make that an id
		return []slot{sameLength}
	}
	return []slot{sameLength, anyLength}
}

// see learns from one operation of a client.
func (s *shapes) see(client int, op step) {
	if op.path == "" || op.path == "/" {
		return
	}
	informs := !s.suffixes.off && (s.nodes[op.path] == nil || isCreate(op.code))
	u := s.usageOf(client, op.path)
	if informs && s.suffixes.see(client, s.dirOf(op.path), op.path.Base(), isCreate(op.code)) {
		s.revision++
		clear(s.known)
	}
	switch {
	case u.fixed:
	case isCreate(op.code) && client != u.client:
		u.fixed = true
		clear(s.known)
		s.weigh(u, -1)
		if u.transient {
			s.weigh(u, -1)
		}
	case !u.transient && (op.ephemeral || op.code == wire.OpDelete):
		u.transient = true
		s.weigh(u, 1)
	}
}

func (s *shapes) usageOf(client int, path wire.Path) *usage {
	if u := s.nodes[path]; u != nil {
		return u
	}
	if s.nodes == nil {
		s.nodes, s.evidence, s.known = map[wire.Path]*usage{}, map[slot]int{}, map[wire.Path]string{}
	}
	if path.Parent() != "/" {
		s.usageOf(client, path.Parent())
	}
	u, dir := &usage{client: client}, s.dirOf(path)
	parts := partsOf(path.Base())
	words := wordsOf(parts)
	for i := range parts {
		u.slots = append(u.slots, slotsOf(dir, parts, words, i)...)
	}
	// The same name under many ids, as in /jobs/*/status, is one name.
	if alike := wire.Path(dir + "/" + path.Base()); s.nodes[alike] != nil {
		u = s.nodes[alike]
	} else {
		s.nodes[alike] = u
		s.weigh(u, 1)
	}
	s.nodes[path] = u
	return u
}

func (s *shapes) weigh(u *usage, by int) {
	for _, at := range u.slots {
		before, needed := s.evidence[at], at.needed()
		s.evidence[at] = before + by
		if (before >= needed) != (before+by >= needed) {
			s.revision++
			clear(s.known)
		}
	}
}

func (s *shapes) varies(at slot) bool { return s.evidence[at] >= at.needed() }

func (s *shapes) dirOf(path wire.Path) string {
	if path.Parent() == "/" {
		return ""
	}
	return s.shapeOf(path.Parent())
}

// shapeOf replaces the parts of a path that vary by *.
func (s *shapes) shapeOf(path wire.Path) string {
	shape, found := s.known[path]
	if !found {
		shape = s.findShape(path)
	}
	if !found && s.nodes[path] != nil { // otherwise its first use can still change it
		s.known[path] = shape
	}
	return shape
}

func (s *shapes) findShape(path wire.Path) string {
	dir, parts := s.dirOf(path), partsOf(path.Base())
	words := wordsOf(parts)
	if u := s.nodes[path]; u != nil && u.fixed {
		return dir + "/" + joinParts(words)
	}
	shape := slices.Clone(words)
	for i, word := range words {
		if word != "*" && slices.ContainsFunc(slotsOf(dir, parts, words, i), s.varies) || s.suffixes.isID(dir, path.Base(), i) {
			shape[i] = "*"
		}
	}
	return dir + "/" + joinParts(shape)
}
