package witness

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// read judges a read by the tree behind its zxid.
func (w *replay) read(s *step) {
	if s.verb == sync || s.path == "" {
		return
	}
	if s.verb == peek {
		if s.code == wire.OK {
			w.judgeStat(s, w.at(s.path))
		}
		return
	}
	if s.newer < s.asked() {
		w.Threat(staleRead, 1)
	}
	n := w.at(s.path)
	switch x := s.stat(); {
	case s.code == wire.NoNode || s.verb == exists && s.op.Text == "false":
		w.compare(s, n, absent)
	case s.code != wire.OK:
	case s.verb == get:
		x.read, x.data = true, s.op.Text
		w.compare(s, n, x)
		w.judgeStat(s, n)
	case s.verb == exists:
		w.compare(s, n, x)
		w.judgeStat(s, n)
	case s.verb == children:
		w.compare(s, n, x)
		w.list(s, n)
		w.judgeStat(s, n)
	}
}

// compare judges what a read shows of a node. If it is wrong the tree stays as the writes have made
// it: those who wrote were told, too.
func (w *replay) compare(s *step, n *node, x sight) {
	switch {
	case n.exempt:
	case w.fits(s, n, seen, x):
		if w.learn(n, x); x.read || x.there == no {
			n.told = s.zxid
		}
	default:
		w.contradicted(s, n, x)
	}
}

// list judges a list of children.
func (w *replay) list(s *step, n *node) {
	names := s.op.Names()
	if n.unclear == 0 && slices.EqualFunc(n.children, names, func(child *node, name string) bool { return child.name() == name }) {
		return
	}
	if exact := s.op.Detail != nil && s.op.Detail.Names != nil; !exact && (strings.Join(names, " ") != s.op.Text || n.hasSpaces()) {
		return // the list was recorded as text, in which a space may be part of a name
	}
	listed := map[string]bool{}
	for _, name := range names {
		listed[name] = true
		w.compare(s, w.at(n.below(name)), present)
	}
	for _, child := range slices.Clone(n.children) {
		if !listed[child.name()] {
			w.compare(s, child, absent)
		}
	}
}

func (n *node) hasSpaces() bool {
	for _, child := range n.children {
		if strings.Contains(child.name(), " ") {
			return true
		}
	}
	return slices.ContainsFunc(n.births, func(d *doubt) bool { return strings.Contains(strings.TrimPrefix(string(d.path), string(n.path)), " ") })
}

func (n *node) below(name string) wire.Path {
	if n.path == "/" {
		return wire.Path("/" + name)
	}
	return n.path + wire.Path("/"+name)
}
