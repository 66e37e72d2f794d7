package witness

import (
	"math"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// judgeSilence judges that a program that asks for nothing more, and waits, is told of a change in the end: when all faults are
// over, somebody leads, and its client has been connected for long enough.
func (v *watchers) judgeSilence(r *registration, c *change) {
	calm, end := v.replay.evidence.Stable()
	now, _ := v.replay.states.around(r.left.op.Client, checkers.Endless)
	if v.replay.cfg.Behind == 0 || v.replay.cfg.Beyond || calm == 0 || c.by.txn == nil || now == nil || now.Name != connected || now.Session != r.left.session {
		return
	}
	away := v.replay.evidence.CutOff(r.left.op.Client, r.left.op.Call, checkers.Endless)
	since := max(calm, now.CallAt, c.by.txn.fact.At)
	if len(r.events) > 0 || end <= since.Add(v.replay.cfg.Behind) || away && v.mayMiss(r, c, math.MaxInt64) {
		return
	}
	for _, w := range r.waits {
		if _, died := v.replay.evidence.Died.After(w.Client, w.Call); w.Return != 0 || died {
			continue
		}
		v.replay.Threat(pick(away, changedAway, changeAwaited), 1)
		v.replay.Find(pick(away, ToldWhenBack, NothingMissed), "never told", outcome.Bug, []uint64{r.left.seq(), c.by.seq(), now.Call}, "%s is waiting for the watch set by its %s and has been connected since %s; %s had the event %s at zxid %s, but by %s no notification has arrived",
			checkers.ClientName(w.Client), r.left.op.Name+quoted(r.left.path), now.CallAt, c.path, c.typ, c.by.zxid, end)
	}
}

// pick returns one of two.
func pick[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}
