package guarantees

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Durable checks that the last read of all keys shows each write acknowledged before it, or a later state of its key.
// Linearizable implies this, but cannot name the lost write. A key that is missing although nothing deleted it is left to Linearizable.
func Durable() checkers.Checker {
	rule := checkers.Rule{
		ID: "etcd-durable", Checker: "etcd-durable", Class: outcome.Bug, Severity: checkers.Safety, Threat: memberStopped,
		Quote: "A write that was acknowledged is never lost.",
	}
	return checker(rule, func(calls []call, r *checkers.Result) {
		var read call
		for _, c := range calls {
			if c.Name == Range && c.ok() {
				read = c
			}
		}
		for _, w := range calls {
			if read.Op == nil || !w.ok() || w.Return > read.Call || len(w.out.Events) == 0 {
				continue
			}
			r.Examined(1)
			if slices.ContainsFunc(w.out.Events, func(e Event) bool { return lost(e, read.out) }) {
				r.Find(rule.ID, "acknowledged write lost", outcome.Bug, []uint64{w.Call, read.Call},
					"%s was acknowledged at revision %d, but %s returned %s", w, w.out.Revision, read, read.Result)
			}
		}
	}, Put, Delete, Txn, Range)
}

func lost(e Event, read Response) bool {
	return read.Revision < e.Revision || slices.ContainsFunc(read.KVs, func(kv KeyValue) bool {
		return kv.Key == e.Key && (kv.Mod < e.Revision || kv.Mod == e.Revision && (e.Deleted || kv.Value != e.Value))
	})
}
