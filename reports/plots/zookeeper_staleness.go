package plots

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// staleness shows, at each reply, how many committed transactions its client has not seen. The series follows an empty
// one for each ending of a request, whose symbols the other panels use.
func staleness(log *history.Log, a timeAxis) []Series {
	committed := commits(log.Facts)
	var points []Point
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Wire && op.Return != 0 && op.Zxid > 0 {
			points = append(points, Point{X: seconds(op.ReturnAt), Y: float64(committed.behind(op.Zxid, op.ReturnAt))})
		}
	}
	if len(points) == 0 {
		return nil
	}
	return append(make([]Series, neverEnded+1), Series{Name: "committed, but not yet seen in a reply", Points: distinct(points, a)})
}

// mostBehind returns the top of the axis, which is high enough for its ticks to be whole numbers.
func mostBehind(all []Series) float64 {
	most := 4.0
	for _, s := range all {
		for _, p := range s.Points {
			most = max(most, p.Y)
		}
	}
	return most * 1.05
}

// commitment is when a transaction was committed.
type commitment struct {
	zxid wire.Zxid
	at   clock.Instant
}

// commitments are in order.
type commitments []commitment

func commits(facts []history.Fact) (all commitments) {
	for i := range facts {
		f := &facts[i]
		if f.Kind == history.Committed && (len(all) == 0 || f.Zxid > all[len(all)-1].zxid) {
			all = append(all, commitment{f.Zxid, f.At})
		}
	}
	return all
}

// behind counts the transactions after seen that were committed by an instant.
func (c commitments) behind(seen wire.Zxid, by clock.Instant) int {
	first, _ := slices.BinarySearchFunc(c, seen+1, func(x commitment, z wire.Zxid) int { return cmp.Compare(x.zxid, z) })
	last, _ := slices.BinarySearchFunc(c, by+1, func(x commitment, at clock.Instant) int { return cmp.Compare(x.at, at) })
	return max(0, last-first)
}
