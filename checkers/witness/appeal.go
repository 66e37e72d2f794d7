package witness

import (
	"math"
	"slices"
)

// An appeal is the last word on an answer that the tree cannot explain. The tree takes the first explanation that
// fits, which is fast, and may be the wrong one:
//
//  1. A delete, a create and a set get no answers. A set for version 1 is refused.
//  2. The tree takes the set for done. In truth the node was made anew.
//  3. The set takes effect, and seems to have done so twice.
//
// So before anything is found, the writes of unknown outcome are tried at every place in the trail of that one node.
// They are counted, and not told apart before an answer shows the data of one: or there would be a try for each subset.
type appeal struct {
	replay *replay
	on     *node
	trail  []trace
	gaps   []gap // in front of each trace
	failed map[position][]spent
	steps  int // that are left
}

// gap is what can have happened in front of a trace.
type gap struct {
	room  int      // for so many changes, since the trace before
	sent  need     // writes of unknown outcome, since the beginning
	life  lifetime // the shortest of a node that one of them makes
	known int      // how many doubts there were when it was computed
}

// attempt is an explanation, as far as it has got.
type attempt struct {
	position
	spent
}

// position is what a node is in front of a trace.
type position struct {
	next int
	state
	life    lifetime
	unnamed bool   // its data is that of some write of unknown outcome,
	by      effect // which does this
}

// spent is what it has taken to get to a position.
type spent struct {
	changes int // in this gap
	used    need
	named   []naming
}

// naming is a write of unknown outcome whose data an answer has shown.
type naming struct {
	does  effect
	trace int
}

// appealSteps take some tens of milliseconds.
const appealSteps = 100_000

// appealed reports whether the trail of a node has an explanation, up to the answer that is its last trace. What is
// wrong mostly is so within a few answers, whatever came before: so ever longer ends of the trail are tried.
func (w *replay) appealed(s *step, n *node) bool {
	if len(n.trail) == 0 || !slices.ContainsFunc(n.doubts, func(d *doubt) bool { return w.possible(d, s) }) {
		return false
	}
	a := appeal{replay: w, on: n, steps: appealSteps}
	for length := 2; len(a.trail) < len(n.trail); length *= 4 {
		if a.lookBack(length); !a.from(attempt{position: position{state: state{there: unclear}, life: a.firstLife()}}) {
			return false
		}
	}
	if a.steps < 0 {
		w.Undecided("too many writes with an unknown outcome to " + string(n.path) + " could explain the reply with zxid " + s.zxid.String())
	}
	return true
}

// lookBack prepares a search of the last traces.
func (a *appeal) lookBack(traces int) {
	a.trail = a.on.trail[max(len(a.on.trail)-traces, 0):]
	a.gaps, a.failed = make([]gap, len(a.trail)), map[position][]spent{}
	for i := 1; i < len(a.trail); i++ {
		if room := roomBetween(&a.trail[i-1], &a.trail[i]); room > 0 {
			a.gaps[i] = a.gapAt(&a.trail[i])
			a.gaps[i].room += room
		}
	}
	for last, t := range newData(a.trail) {
		a.reserve(t, last)
	}
}

// reserve keeps the only write that can have given a trace its data out of the gaps up to one behind which the data was another.
func (a *appeal) reserve(t *trace, upTo int) {
	var writers []*doubt
	for _, does := range []effect{making, writing} {
		writers = slices.AppendSeq(writers, a.replay.explaining(&claim{does: does, on: a.on, by: t.place(), data: t.data, read: true}))
	}
	for i := upTo; len(writers) == 1 && i > 0 && a.replay.possible(writers[0], a.trail[i].place()); i-- {
		a.gaps[i].sent[writers[0].does]--
	}
}

// firstLife is the shortest of a node that is there where the search begins.
func (a *appeal) firstLife() lifetime { return a.trail[0].life.shorter(a.gapAt(&a.trail[0]).life) }

// gapAt is gapBefore, reckoned once: hundreds of appeals pass by each trace.
func (a *appeal) gapAt(t *trace) gap {
	if known := len(a.on.doubts) + len(a.on.parent.births); t.gap == nil || t.gap.known != known {
		g := a.gapBefore(t.place())
		g.known, t.gap = known, &g
	}
	return *t.gap
}

func (a *appeal) gapBefore(s *step) gap {
	g := gap{room: a.on.changesWithin(), life: lifetime{until: math.MaxInt64}}
	for does := range effectsCount {
		g.sent[does] = a.replay.most(&claim{does: does, on: a.on, by: s})
	}
	for d := range a.replay.explaining(&claim{does: making, on: a.on, by: s}) {
		g.life = g.life.shorter(a.replay.lifetimeOf(d.by, d.detail))
	}
	return g
}

// from reports whether an attempt can be brought to the end of the trail. When the steps are used up every one can.
func (a *appeal) from(x attempt) bool {
	if slices.ContainsFunc(a.failed[x.position], x.spent.includes) {
		return false
	}
	if a.steps--; a.steps < 0 || x.next == len(a.trail) {
		return true
	}
	a.failed[x.position] = append(a.failed[x.position], x.spent)
	if a.pass(x) {
		return true
	}
	if x.changes++; x.changes > a.gaps[x.next].room {
		return false
	}
	return a.goes(x) || a.comesTrue(x, removing) || a.comesTrue(x, making) || a.comesTrue(x, writing)
}

// includes reports whether all that another attempt has spent is spent here as well: this one gets no further.
func (s *spent) includes(other spent) bool {
	for does, times := range other.used {
		if times > s.used[does] {
			return false
		}
	}
	return other.changes <= s.changes && !slices.ContainsFunc(other.named, func(n naming) bool { return !slices.Contains(s.named, n) })
}

// pass is from, for an attempt in which nothing more happens in front of its next trace.
func (a *appeal) pass(x attempt) bool {
	switch t := &a.trail[x.next]; {
	case t.kind == born:
		x.position = position{next: x.next, state: t.state, life: t.life}
	case t.kind == written:
		x.position = position{next: x.next, state: pick(t.counted, t.state, a.replay.rewritten(x.state, t.data, t.read)), life: x.life}
	case !t.admits(&x.state), t.read && x.unnamed && !a.name(&x, t):
		return false
	case t.kind == seen:
		x.there = t.there
		x.take(t.state)
	}
	x.next, x.changes = x.next+1, 0
	return a.from(x)
}

// name finds the write whose data a trace shows, if one is left.
func (a *appeal) name(x *attempt, t *trace) bool {
	left := a.replay.most(&claim{does: x.by, on: a.on, by: t.place(), data: t.data, read: true})
	for _, n := range x.named {
		if n.does == x.by && a.trail[n.trace].data == t.data {
			left--
		}
	}
	x.named, x.unnamed = append(slices.Clip(x.named), naming{x.by, x.next}), false
	return left > 0
}

// goes is from, for an attempt in which the node goes without anybody's call, if it can.
func (a *appeal) goes(x attempt) bool {
	over := x.life.until < a.trail[x.next].zxid || x.life.vague && a.on.ancestor
	return x.there == yes && over && !a.replay.allTold() && a.from(attempt{position{next: x.next}, x.spent})
}

// comesTrue is from, for an attempt in which one more write has an effect, if one can.
func (a *appeal) comesTrue(x attempt, does effect) bool {
	g := &a.gaps[x.next]
	if x.used[does]++; x.used[does] > g.sent[does] || x.there != pick(does == making, no, yes) {
		return false
	}
	switch does {
	case making:
		x.position = position{x.next, fresh, g.life, true, making}
	case writing:
		x.position = position{x.next, a.replay.rewritten(x.state, "", false), x.life, true, writing}
	case removing:
		x.position = position{next: x.next}
	}
	return a.from(x)
}
