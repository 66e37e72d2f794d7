package guarantees

import (
	"cmp"
	"slices"
)

// states returns the store at each revision, up to the first gap in the changelog.
func (x *run) states() map[int64]store {
	states := map[int64]store{emptyStore.revision: emptyStore}
	for s := emptyStore; x.changes[s.revision+1].events != nil; {
		s = s.commit(x.changes[s.revision+1].events, 0)
		states[s.revision] = s
	}
	return states
}

// checkReads compares serializable reads, and reads at old revisions, with the changelog.
func (x *run) checkReads() {
	states := x.states()
	for _, c := range x.calls {
		if !c.ok() || !c.in.Serializable && !c.readsOldRevision() {
			continue
		}
		s, known := states[cmp.Or(c.in.Revision, c.out.Revision)]
		if known && !slices.EqualFunc(c.out.KVs, s.get(c.in.Key), equalExceptLease) {
			x.report(readsRule, "wrong keys", "%s read %s at revision %d, which has %s", c, describeKeys(c.out.KVs), s.revision, describeKeys(s.get(c.in.Key)))
		}
	}
}

func (c *call) readsOldRevision() bool {
	return c.in.Revision != 0 && (c.is(Get, Range) || c.Name == Txn && c.out.Succeeded)
}

// equalExceptLease ignores the lease, which events do not record.
func equalExceptLease(a, b KeyValue) bool {
	a.Lease = b.Lease
	return a == b
}
