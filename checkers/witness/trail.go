package witness

import (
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
	life  lifetime // of a node that is born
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

// trailLength is how far an appeal looks back at least. Without a limit a Stream would keep all of its history.
const trailLength = 256

// record adds to the trail of a node, if a write of unknown outcome names it. That is before the tree learns of it.
func (n *node) record(s *step, t trace) {
	if n.trail == nil {
		if len(n.doubts) == 0 {
			return
		}
		n.trail = []trace{{kind: born, state: n.state}} // nothing has been guessed yet
	}
	if len(n.trail) == 2*trailLength {
		n.trail = slices.Delete(n.trail, 0, trailLength)
	}
	t.zxid, t.shown, t.takes = s.zxid, s.shown, s.verb.writes()
	n.trail = append(n.trail, t)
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
