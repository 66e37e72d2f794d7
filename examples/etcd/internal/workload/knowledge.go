package workload

import (
	"sync"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
)

// knowledge is what the clients of a run have learned. They share it outside the simulation, to choose arguments.
type knowledge struct {
	mu        sync.Mutex
	ids       int
	latest    int64            // the highest revision in a response
	compacted int64            // the highest revision at which a compaction was requested
	lease     int64            // the latest that was granted, unless it is known to be gone
	mods      map[string]int64 // the revision of each key's last known change; 0 after a deletion
	// covered has the revisions whose events are all in the history. Only those are compacted. The checkers then know
	// which writes without a response took effect.
	covered map[int64]bool
}

func (k *knowledge) locked(do func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.mods == nil {
		k.mods, k.covered = map[string]int64{}, map[int64]bool{}
	}
	do()
}

// newID returns a number that is unique in the run.
func (k *knowledge) newID() (id int) {
	k.locked(func() {
		k.ids++
		id = k.ids
	})
	return id
}

func (k *knowledge) learn(name string, in request, out response) {
	k.locked(func() {
		k.latest = max(k.latest, out.Revision)
		if name == guarantees.Grant {
			k.lease = out.Lease
		}
		if name == guarantees.Txn && !out.Succeeded {
			k.mods[in.Key] = 0
			for _, kv := range out.KVs {
				k.mods[kv.Key] = kv.Mod
			}
		}
		for _, e := range out.Events {
			if name != guarantees.Watch || in.Key == "" {
				k.covered[e.Revision] = true
			}
			if name == guarantees.Watch {
				continue
			}
			if k.mods[e.Key] = e.Revision; e.Deleted {
				k.mods[e.Key] = 0
			}
		}
	})
}

func (k *knowledge) forgetLease(lease int64) {
	k.locked(func() {
		if k.lease == lease {
			k.lease = 0
		}
	})
}

// revision returns the revision that the arguments select, or 0 if they select none.
func (k *knowledge) revision(a args) (revision int64) {
	k.locked(func() {
		switch a.Base {
		case latest:
			revision = max(1, k.latest+a.Offset)
		case compacted:
			revision = max(1, k.compacted+a.Offset)
		}
	})
	return revision
}

// firstUncovered returns the lowest revision that is not covered.
func (k *knowledge) firstUncovered() int64 {
	revision := int64(guarantees.FirstChange)
	k.locked(func() {
		for k.covered[revision] {
			revision++
		}
	})
	return revision
}
