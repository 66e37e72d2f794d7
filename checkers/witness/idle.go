package witness

import (
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// sweepGrace is how much longer than twice the time between two looks an empty container may stay: what is on its way,
// and the transaction that takes it.
const sweepGrace = time.Second

// unnamed reports whether a create may have made a child that no answer has shown.
func unnamed(d *doubt) bool { return d.numbered != no && len(d.claims) < d.times }

// judgeIdle judges that containers go when they have lost their last child, once somebody leads and all faults are over.
func (w *replay) judgeIdle() {
	calm, end := w.evidence.Stable()
	if w.cfg.Sweep == 0 || calm == 0 || w.cfg.Beyond || w.lost || w.unsure || !w.allTold() {
		return
	}
	for _, path := range slices.Sorted(maps.Keys(w.nodes)) {
		n := w.nodes[path]
		if !n.container || n.there != yes || len(n.children) > 0 || slices.ContainsFunc(n.births, unnamed) || n.emptied == nil || n.emptied.txn == nil {
			continue
		}
		w.Threat(emptied, 1)
		since := max(calm, n.emptied.txn.fact.At)
		if end <= since.Add(2*w.cfg.Sweep+sweepGrace) {
			continue
		}
		w.Find(IdleRemoved, "stays", outcome.Bug, []uint64{n.changed.seq(), n.emptied.seq()}, "the container %s lost its last child at zxid %s but still exists at %s, although servers check for empty containers every %s",
			path, n.emptied.zxid, end, w.cfg.Sweep)
	}
}
