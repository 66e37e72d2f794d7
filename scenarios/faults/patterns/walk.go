package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// walkEnd leaves the last quorum of a walk time to form before the faults end.
const walkEnd = 7500 * time.Millisecond

// quorumWalk is a random walk over the quorums of an ensemble. About once a second the absent server returns, and another
// leaves just before or after that, so each quorum starts from what the faults in the one before have left. In half of the
// quorums, a fault hits some step of the election or synchronization.
//
// While all servers run, a third copy hides what a fault has done to one of them. In a bare quorum every promise counts.
func (e ensembleDraw) quorumWalk() (all []fault.Clause) {
	servers, left := e.everyServer(), e.at
	absent := int(e.key.Of("absent").Below(uint64(e.servers)))
	for i := uint64(0); ; i++ {
		k := e.key.Of("walk").Int(i)
		returns := left + Millis(k.Of("returns"), 600, 1400)
		all = append(all, e.away(servers[absent], left, returns)...)
		if returns > walkEnd {
			return all
		}
		next := (absent + 1 + int(k.Of("next").Below(uint64(e.servers-1)))) % e.servers
		if k.Of("fault").Chance(1, 2) {
			// The server that returns has the most steps to take.
			stays := servers[e.other(absent, next)]
			all = append(all, atStep(k.Of("step"), returns, rng.Pick(k.Of("who"), servers[absent], servers[absent], stays)))
		}
		absent, left = next, returns+Millis(k.Of("leaves"), 0, 900)-500*time.Millisecond
	}
}

// other returns the index of a server that is neither a nor b.
func (e ensembleDraw) other(a, b int) (i int) {
	for i < e.servers-1 && (i == a || i == b) {
		i++
	}
	return i
}
