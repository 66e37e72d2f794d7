package witness

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// maybe is what is known of something that is true or not.
type maybe uint8

const (
	no maybe = iota
	yes
	unclear
)

// state is what is known of a node at one moment.
type state struct {
	there   maybe
	counted bool // version is known
	read    bool // data is known
	version int32
	data    string
}

// node is a path, and what is known of the node there. It is kept when there is none any more.
type node struct {
	path   wire.Path
	parent *node
	state
	about
	was        state // before the last change
	changed    *step // the last change; nil: it was never changed
	torn       *step // the last multi that was refused
	tears      verb  // what that would have done to the node
	ephemeral  maybe
	owner      wire.SessionID // who made it
	maker      *claim         // that somebody did, if it is not known who
	told       wire.Zxid      // of the last answer that told all of it
	children   []*node        // that are there, or may be, sorted
	unclear    int            // of those, of which it is not known
	parented   bool           // it has had a child
	container  bool           // which goes when it is empty
	emptied    *step          // who took the last child that went
	number     int64          // of the last sequential child; -1: there was none
	numbered   *step          // which that was
	doubts     []*doubt
	births     []*doubt // of children whose names have a number that nobody knows
	life       lifetime // of the last one that is known to have been made
	trail      []trace
	misguessed bool // an appeal has overruled the tree, which does not know any more which doubts are used up
	ancestor   bool // somebody has named a path below it
	exempt     bool // its servers change it by themselves
	guarded    bool // a change of its ACL may have come true at a time that nobody knows
	murky      bool // it may have changed at a time that nobody knows
}

// plant makes the tree of a service that is new.
func (w *replay) plant() {
	root := &node{path: "/", state: state{there: yes}, ephemeral: no, number: -1}
	root.parent = root
	w.nodes["/"], w.nodes[""] = root, root
	for _, p := range []wire.Path{"/zookeeper", "/zookeeper/quota", "/zookeeper/config"} {
		n := w.at(p)
		w.become(n, yes)
		n.exempt = p == "/zookeeper/config"
	}
}

// at returns the node of a path, which need not be there.
func (w *replay) at(path wire.Path) *node {
	if n := w.nodes[path]; n != nil {
		return n
	}
	n := &node{path: path, number: -1}
	w.nodes[path] = n
	n.parent = w.at(path[:max(0, strings.LastIndexByte(string(path), '/'))])
	n.parent.ancestor = true
	return n
}

func (n *node) name() string { return string(n.path[strings.LastIndexByte(string(n.path), '/')+1:]) }

func (n *node) search(child *node) (int, bool) {
	return slices.BinarySearchFunc(n.children, child, func(a, b *node) int { return cmp.Compare(a.path, b.path) })
}

// become changes what is known of whether the node is there.
func (w *replay) become(n *node, there maybe) {
	p := n.parent
	if n.there == there || p == n {
		return
	}
	n.own, n.kin, p.kin = false, false, false
	switch i, found := p.search(n); {
	case !found:
		p.children, p.parented = slices.Insert(p.children, i, n), true
	case there == no:
		p.children = slices.Delete(p.children, i, i+1)
	}
	if n.there == unclear {
		p.unclear--
	}
	if there == unclear {
		p.unclear++
	}
	n.there = there
}

// vanish forgets all that belongs to a node that is gone, but not which children it may yet get.
func (w *replay) vanish(n *node) {
	for len(n.children) > 0 {
		w.vanish(n.children[len(n.children)-1])
	}
	w.become(n, no)
	n.counted, n.read, n.data = false, false, ""
	n.ephemeral, n.owner, n.maker = unclear, 0, nil
	n.parented, n.container, n.emptied, n.number, n.numbered = false, false, nil, -1, nil
}

// sight is what an answer says of a node.
type sight = state

var (
	absent  = sight{there: no}
	present = sight{there: yes}
	fresh   = sight{there: yes, counted: true}
)

// shows reports whether an answer fits a state.
func (s *state) shows(x sight) bool {
	switch {
	case s.there == unclear:
		return true
	case s.there != x.there:
		return false
	case x.there == no:
		return true
	}
	return !(x.counted && s.counted && x.version != s.version) && !(x.read && s.read && x.data != s.data)
}

// learn takes in what an answer says and the tree did not know.
func (w *replay) learn(n *node, x sight) {
	if x.there == no {
		if n.there != no {
			w.vanish(n)
		}
		return
	}
	w.become(n, yes)
	n.take(x)
}

// take adds the version and the data that an answer tells.
func (s *state) take(x sight) {
	if x.counted {
		s.counted, s.version = true, x.version
	}
	if x.read {
		s.read, s.data = true, x.data
	}
}

// String is a state in the words of a finding.
func (s state) String() string {
	switch {
	case s.there == no:
		return "no node"
	case s.there == unclear:
		return "possibly a node"
	case s.counted && s.read:
		return fmt.Sprintf("version %d with %q", s.version, s.data)
	case s.counted:
		return fmt.Sprintf("version %d", s.version)
	case s.read:
		return fmt.Sprintf("a node with %q", s.data)
	}
	return "a node"
}
