package plots

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/wire"
)

// staleness has a series for each client: at each reply, how many committed transactions the client has not seen.
func staleness(log *history.Log, a timeAxis) []Series {
	committed := commits(log.Facts)
	var all []Series
	rows := map[int]int{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Wire || op.Return == 0 || op.Zxid <= 0 {
			continue
		}
		row, known := rows[op.Client]
		if !known {
			row = len(all)
			rows[op.Client] = row
			all = append(all, Series{Name: reports.ClientName(op.Client)})
		}
		all[row].Points = append(all[row].Points, Point{X: seconds(op.ReturnAt), Y: float64(committed.behind(op.Zxid, op.ReturnAt))})
	}
	slices.SortFunc(all, func(a, b Series) int { return cmp.Compare(a.Name, b.Name) })
	for i := range all {
		all[i].Points = distinct(all[i].Points, a)
	}
	return all[:min(len(all), len(inks))]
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
