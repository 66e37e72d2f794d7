package guest

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Lease records that the program is about to request or renew the lease on which its locks depend: an etcd lease, a
// Kubernetes Lease, a Redis key with an expiry. Call granted if the request succeeds. The service then has to keep the
// lease for ttl, counted from the call of Lease. A second holder within that time is a bug; a later one is a limitation,
// which only fencing removes.
//
// A process has one lease at a time. Neither call blocks, so callbacks and interceptors may make them.
func (p *Process) Lease(ttl time.Duration) (granted func()) {
	if ttl <= 0 {
		panic("guest: " + p.spec.Name + " calls Lease with the ttl " + ttl.String() + "; it must be positive")
	}
	var requested clock.Instant // of the world: the program's own clock may be wrong
	p.b.inbox.post(p, 0, func() { requested = p.b.k.Now() })
	return func() {
		p.b.inbox.post(p, 0, func() {
			if !p.b.over.Load() && !p.dead.Load() {
				lease := &history.Guest{Since: requested, TTL: ttl}
				p.spec.Log.Fact(history.Fact{Kind: history.LeaseGranted, At: p.b.k.Now(), Client: p.spec.Index, Guest: lease})
			}
		})
	}
}
