package guarantees

import "slices"

// checkDurable checks that the last read of all keys shows each write acknowledged before it, or a later state of its
// key. Linearizability implies this, but cannot name the lost write.
func (x *run) checkDurable() {
	var read *call
	for _, c := range x.calls {
		if c.Name == Range && c.ok() && c.linearizable() && c.in.Revision == 0 {
			read = c
		}
	}
	for _, w := range x.calls {
		if read == nil || w.Name == Watch || w.Return > read.Call {
			continue
		}
		if slices.ContainsFunc(w.out.Events, func(e Event) bool { return lost(e, read.out) }) {
			x.report(durableRule, "acknowledged write lost", "%s was acknowledged at revision %d, but %s returned %s at revision %d",
				w, w.out.Revision, read, describeKeys(read.out.KVs), read.out.Revision)
		}
	}
}

func lost(e Event, read Response) bool {
	return read.Revision < e.Revision || slices.ContainsFunc(read.KVs, func(kv KeyValue) bool {
		return kv.Key == e.Key && (kv.Mod < e.Revision || kv.Mod == e.Revision && (e.Deleted || kv.Value != e.Value))
	})
}
