package patterns

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Clients often see what is wrong with a replica only if it leads, and a server that has just recovered seldom wins an
// election. These episodes take its rivals away.

// comeback brings back a leader that has uncommitted writes, lets it catch up, and makes it lead again.
func (e episode) comeback() (faults []fault.Clause, end clock.Span) {
	away := e.timeouts("away", 1.2, 1.7)
	return e.promote(e.strand(away), e.start+away, e.timeouts("catch up", 0.2, 0.6))
}

// staleComeback gives that leader no time to catch up. It is the first to stand for election, and must not win with what it has.
func (e episode) staleComeback() (faults []fault.Clause, end clock.Span) {
	away := e.timeouts("away", 1.3, 1.8)
	return e.promote(e.strand(away), e.start+away, 0)
}

// catchUp makes a follower lead that was down for so long that it may have needed a snapshot.
func (e episode) catchUp() (faults []fault.Clause, end clock.Span) {
	down := e.fault(fault.Follower(), e.start, e.timeouts("away", 0.5, 2), fault.Kill, fault.PowerLoss)
	return e.promote([]fault.Clause{down}, down.At+down.For, e.timeouts("catch up", 0.1, 0.6))
}

// strand deposes the leader, and mostly crashes it too. It then finds uncommitted writes on its disk, and no delayed
// message tells it of its successor.
func (e episode) strand(away clock.Span) []fault.Clause {
	if e.key.Of("survives").Chance(1, 6) {
		return []fault.Clause{e.depose(away)}
	}
	alone := e.timeouts("alone", 0.15, 0.4)
	return []fault.Clause{e.depose(away), e.part("crash").fault(fault.Leader(), e.start+alone, away-alone, fault.Kill, fault.PowerLoss)}
}

// promote adds the faults that favor a server which returns at some time. Just before that, while no fault can select it,
// as many followers crash as a quorum can spare. The leader leaves after the time to catch up, and then they restart.
func (e episode) promote(faults []fault.Clause, returns, catchUp clock.Span) (all []fault.Clause, end clock.Span) {
	headStart := e.timeouts("head start", 0.2, 0.4)
	for i := range (len(e.servers) - 1) / 2 {
		at := returns - clock.Span(i+2)*step
		faults = append(faults, e.part("rival").fault(fault.Follower(), at, catchUp+headStart, fault.Kill))
	}
	leaves := e.part("successor").fault(fault.Leader(), returns+catchUp-step, e.timeouts("for", 1.1, 1.4), fault.Kill, fault.PowerLoss, fault.Isolate)
	return append(faults, leaves), leaves.At + leaves.For
}
