package witness

import (
	"iter"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// trace is one thing that is certain of a node at a place in the order. The tree has what was guessed besides;
// the trail of a node has only these, and is what an appeal is judged by.
type trace struct {
	kind traceKind
	state
	life  lifetime // of the node that was born last
	gap   *gap     // in front of it, once an appeal has asked
	zxid  wire.Zxid
	shown uint64 // see hindsight
	takes bool   // the zxid is its own, and no other change's
}

type traceKind uint8

const (
	seen         traceKind = iota // an answer supposes the state
	seenOrNew                     // or version 0: where nodes are old, the answer to a first change does not say from where it has led
	otherVersion                  // an answer supposes any version but that of the state
	born                          // a write has put another node there, or none
	written                       // a write has changed its data, to a version that may not have been told
)

// lifetime is how long a node stays if nobody deletes it. The zero value promises nothing.
type lifetime struct {
	until wire.Zxid // it is still there behind this one
	vague bool      // unless it is a container: the evidence does not say
}

func (l lifetime) shorter(other lifetime) lifetime {
	return lifetime{min(l.until, other.until), l.vague || other.vague}
}

// trailLength is how far an appeal looks back at least. The limit bounds the memory of a node.
const trailLength = 256

// record adds to the trail of a node, if a write of unknown outcome names it. That is before the tree learns of it.
func (n *node) record(s *step, t trace) {
	if n.trail == nil && len(n.doubts) > 0 {
		n.trail = []trace{{kind: born, state: n.state, life: n.life}} // nothing has been guessed yet
	}
	if t.kind == born {
		n.life = t.life
	}
	if n.trail == nil {
		return
	}
	if len(n.trail) == 2*trailLength {
		n.retire(n.trail[:trailLength+1])
		n.trail = slices.Delete(n.trail, 0, trailLength)
	}
	t.life, t.zxid, t.shown, t.takes = n.life, s.zxid, s.shown, s.verb.writes()
	n.trail = append(n.trail, t)
}

// retire keeps of traces that are dropped which sets they have certainly used up.
func (n *node) retire(traces []trace) {
	for _, t := range newData(traces) {
		gives := func(d *doubt) bool { return d.does != removing && (!d.read || d.data == t.data) }
		i := slices.IndexFunc(n.doubts, gives)
		if i >= 0 && !slices.ContainsFunc(n.doubts[i+1:], gives) && !slices.ContainsFunc(n.parent.births, gives) {
			n.doubts[i].spent++
		}
	}
}

// newData are the traces that show data which no known write has put there, each with the index of the last
// one by which the node had other data, or was not there.
func newData(traces []trace) iter.Seq2[int, *trace] {
	return func(yield func(int, *trace) bool) {
		last := 0
		for i := range traces {
			t, before := &traces[i], &traces[last]
			if t.kind == seen && t.read && (before.there == no || before.read && before.data != t.data) && !yield(last, t) {
				return
			}
			if t.read || t.there == no || t.kind == born || t.kind == written {
				last = i
			}
		}
	}
}

// overrule mends a trail whose last trace contradicts the others, or every later appeal would fail. As in the tree, a read
// is dropped, and a write is believed.
func (n *node) overrule(s *step) {
	if last := len(n.trail) - 1; last >= 0 {
		n.trail = pick(s.verb.writes(), n.trail[last:], n.trail[:last])
	}
}

// lifetimeOf is that of the node which a write makes; d is nil if its mode is not known.
func (w *replay) lifetimeOf(s *step, d *history.Detail) lifetime {
	switch {
	case d == nil:
		return lifetime{w.session(s.session).alive, true}
	case d.Mode.Idle():
		return lifetime{}
	case !d.Mode.Ephemeral():
		return lifetime{until: math.MaxInt64}
	case !s.told && s.op.Tries > 1: // an earlier try may have been of an earlier session
		return lifetime{}
	}
	return lifetime{until: w.session(s.session).alive}
}

// place is a step that stands where the trace does.
func (t *trace) place() *step { return &step{zxid: t.zxid, hindsight: hindsight{shown: t.shown}} }

// roomBetween is how many transactions there can have been between two traces.
func roomBetween(a, b *trace) int {
	if a.zxid.Epoch() != b.zxid.Epoch() {
		return math.MaxInt32
	}
	return int(b.zxid-a.zxid) - pick(b.takes, 1, 0)
}

// admits reports whether what an answer supposes fits a state.
func (t *trace) admits(is *state) bool {
	switch t.kind {
	case otherVersion:
		return !is.counted || is.version != t.version
	case seenOrNew:
		return is.shows(t.state) || is.shows(fresh)
	}
	return is.shows(t.state)
}
