package sim

import (
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// resetDialers breaks connections at the ends that dialed them. The other ends are told when the fault ends, so that no server
// keeps a lock or a transaction for a lost client while it must make progress.
func (w *World) resetDialers(o order) (lift func(), ok bool) {
	var lifts []func()
	_, ok = w.once(o, func(a, b *simnet.Host) int {
		tellPeers := private.Of(w.Net).ResetDialers(a, b)
		lifts = append(lifts, tellPeers...)
		return len(tellPeers)
	})
	return all(lifts), ok
}
