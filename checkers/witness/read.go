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
	if n.unclear == 0 && n.lists(s.op.Text) {
		return
	}
	if strings.Contains(s.op.Text, "  ") || n.hasSpaces() {
		return // nobody can tell where a name ends
	}
	listed := map[string]bool{}
	for _, name := range strings.Fields(s.op.Text) {
		listed[name] = true
		w.compare(s, w.at(n.below(name)), present)
	}
	for _, child := range slices.Clone(n.children) {
		if !listed[child.name()] {
			w.compare(s, child, absent)
		}
	}
}

// lists reports whether a text is the names of the children.
func (n *node) lists(text string) bool {
	for i, child := range n.children {
		rest, ok := strings.CutPrefix(text, child.name())
		if ok && i < len(n.children)-1 {
			rest, ok = strings.CutPrefix(rest, " ")
		}
		if !ok {
			return false
		}
		text = rest
	}
	return text == ""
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
