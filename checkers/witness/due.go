package witness

import (
	"cmp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// answer is one as its session has got it, with the highest zxid of all so far.
type answer struct {
	at     uint64
	newest *step
}

// bySession returns the answers of each session, in the order in which they came, but for that to its end.
func (w *replay) bySession() map[wire.SessionID][]answer {
	all := map[wire.SessionID][]answer{}
	for i := range w.steps {
		if s := &w.steps[i]; s.told && s.verb != endSession { // its watches are over with it
			all[s.session] = append(all[s.session], answer{s.answeredAt(), s})
		}
	}
	for _, list := range all { //tidy:order-free each is sorted by itself
		slices.SortFunc(list, func(a, b answer) int { return cmp.Compare(a.at, b.at) })
		for i := 1; i < len(list); i++ {
			if list[i-1].newest.zxid > list[i].newest.zxid {
				list[i].newest = list[i-1].newest
			}
		}
	}
	return all
}

// judgeDue judges that a program that waits for a watch is told of the first change before any answer shows it, or of
// what has become of the node since, if its client was away.
func (v *watchers) judgeDue(r *registration, answers []answer) {
	c := v.firstDue(r)
	if c == nil {
		return
	}
	i := sort.Search(len(answers), func(i int) bool { return answers[i].newest.zxid >= c.by.zxid })
	if i == len(answers) {
		v.judgeSilence(r, c)
		return
	}
	at, s := answers[i].at, answers[i].newest
	away := v.replay.evidence.CutOff(r.left.op.Client, r.left.op.Call, at)
	if away && v.mayMiss(r, c, s.zxid) {
		return
	}
	v.replay.Threat(pick(away, changedAway, changeAwaited), 1)
	waiting := slices.IndexFunc(r.waits, func(w *history.Op) bool { return w.Call < at && at < checkers.End(w) })
	if waiting < 0 || len(r.events) > 0 && r.events[0].Call < at {
		return
	}
	id, shape := NothingMissed, "never told"
	if slices.ContainsFunc(r.events, func(e *history.Op) bool {
		return !r.stays() || told[e.Name] == r.tells(c, v.replay.at(c.path).parent.path)
	}) {
		id, shape = EventFirst, "told late"
	}
	if away {
		id = ToldWhenBack
	}
	v.replay.Find(id, shape, outcome.Bug, []uint64{r.left.seq(), c.by.seq(), s.seq()}, "%s with zxid %s while the watch set by its %s was pending; %s had the event %s at zxid %s, and that notification should have come first",
		v.replay.tell(s), s.zxid, r.left.op.Name+quoted(r.left.path), c.path, c.typ, c.by.zxid)
}

// mayMiss reports whether a client that was away need not be told: by a watch that stays, or of a node that was made, and
// was gone again by a transaction.
func (v *watchers) mayMiss(r *registration, c *change, by wire.Zxid) bool {
	if r.stays() {
		return true
	}
	made := v.byPath[r.left.path]
	return c.typ == wire.NodeCreated && slices.ContainsFunc(made, func(i int32) bool {
		x := &v.replay.changes[i]
		return x.typ == wire.NodeDeleted && c.by.zxid < x.by.zxid && x.by.zxid <= by
	})
}

// firstDue returns the first change that a watch has to tell, if that is certain.
func (v *watchers) firstDue(r *registration) *change {
	own, names := v.byPath[r.left.path], v.names[r.left.path]
	c := v.first(r, len(own), func(i int) int32 { return own[i] })
	if b := v.first(r, len(names), func(i int) int32 { return names[i] }); c == nil || b != nil && b.by.zxid < c.by.zxid {
		c = b
	}
	if r.recursive() {
		c = v.first(r, len(v.replay.changes), func(i int) int32 { return int32(i) })
	}
	if c == nil || c.maybe || v.excused(c.path, c.typ) {
		return nil
	}
	return c
}

// first returns the first of some changes, in their order, that a watch tells of.
func (v *watchers) first(r *registration, count int, at func(i int) int32) *change {
	from := sort.Search(count, func(i int) bool { return v.replay.changes[at(i)].by.zxid > r.left.zxid })
	for i := from; i < count; i++ {
		if c := &v.replay.changes[at(i)]; r.tells(c, v.replay.at(c.path).parent.path) != 0 {
			return c
		}
	}
	return nil
}
