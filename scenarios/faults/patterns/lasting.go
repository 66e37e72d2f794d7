package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// lastingKinds are the ways in which a server can be of no use for good, or of little. One that is slow may
// lead. A session then begins with four messages from and to it, one after the other, and a client
// waits for that for a third of its timeout; and who joins it waits for its disk. What is slower keeps clients or
// servers out, and nothing promises otherwise.
var lastingKinds = []struct {
	kind     fault.Kind
	from, to int64 // by how many milliseconds it makes slow
}{{kind: fault.Kill}, {kind: fault.PowerLoss}, {kind: fault.Isolate}, {kind: fault.Pause}, {fault.SlowDisk, 10, 250}, {fault.SlowCPU, 1, 20}, {fault.SlowLink, 5, 250}}

// lastingFaults breaks at least one server, and spares a majority. In half of the plans the leader is
// among them, whoever that is then.
func lastingFaults(key rng.Key, servers int, settle time.Duration) (lasting []fault.Clause) {
	first := key.Of("first").Below(uint64(servers))
	for i := range 1 + key.Of("count").Below(uint64((servers-1)/2)) {
		key := key.Int(i)
		kinds := lastingKinds
		if i > 0 {
			kinds = kinds[:4] // two slow ones may be the same server, which is then too slow
		}
		k := kinds[key.Of("kind").Below(uint64(len(kinds)))]
		c := fault.Clause{Kind: k.kind, Who: fault.Server(int((first+i)%uint64(servers)) + 1), For: clock.Span(2 * settle)}
		if i == 0 && key.Of("leader").Chance(1, 2) {
			c.Who = fault.Leader()
		}
		if k.to > 0 {
			c.Extra = clock.Span(Millis(key.Of("extra"), k.from, k.to))
		}
		lasting = append(lasting, c)
	}
	return lasting
}
