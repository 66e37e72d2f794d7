package prep

import "github.com/zoobreak/zoobreak/internal/lib/invariant"

// Audit fails an assertion if the view keeps anything of a transaction that the tree has applied.
func (v *View) Audit() {
	stale := v.judging || len(v.touched) > 0 && v.touched[0].zxid <= v.tree.Last()
	for _, r := range v.records { //tidy:order-free any
		stale = stale || r.zxid <= v.tree.Last()
	}
	invariant.That(!stale, "the leader's view has records only of outstanding transactions")
}
