package sim

import (
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// resetOneEnd breaks connections at one end. A fault with a time tells the other ends when it is over, so that no server keeps
// a lock or a transaction for a lost client while it must make progress. One with a side never does.
func (w *World) resetOneEnd(o order) (lift func(), ok bool) {
	var lifts []func()
	_, ok = w.once(o, func(a, b *simnet.Host) int {
		tellPeers := w.Net.ResetOneEnd(a, b, o.Side == fault.Acceptor)
		if o.Side == "" {
			lifts = append(lifts, tellPeers...)
		}
		return len(tellPeers)
	})
	return all(lifts), ok
}
