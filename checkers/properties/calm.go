package properties

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

type period struct{ from, to clock.Instant }

func (p period) length() time.Duration { return p.to.Sub(p.from) }

type periods []period

// longest returns the longest part of p that lies within one of the periods.
func (all periods) longest(p period) (best period) {
	for _, q := range all {
		if part := (period{max(p.from, q.from), min(p.to, q.to)}); part.length() > best.length() {
			best = part
		}
	}
	return best
}

// contain reports whether p lies within one of the periods.
func (all periods) contain(p period) bool {
	return slices.ContainsFunc(all, func(q period) bool { return q.from <= p.from && p.to <= q.to })
}

// gaps returns the parts of p that none of the periods covers, in order.
func (all periods) gaps(p period) (free periods) {
	from := p.from
	for _, q := range slices.SortedFunc(slices.Values(all), func(a, b period) int { return cmp.Compare(a.from, b.from) }) {
		if to := min(q.from, p.to); to > from {
			free = append(free, period{from, to})
		}
		from = max(from, q.to)
	}
	if from < p.to {
		free = append(free, period{from, p.to})
	}
	return free
}

// calmPeriods returns the times in which the clocks of deadlines run, in order. The last one has no end.
func calmPeriods(log *history.Log, end *history.Fact) (calm periods) {
	w := end.Guest.Wait
	all := disturbances(log, end)
	slices.SortFunc(all, func(a, b period) int { return cmp.Compare(a.from, b.from) })
	var from clock.Instant
	returned := endOfLongestAbsence(log, w)
	for _, d := range all {
		if d.from > from {
			calm = append(calm, period{from, d.from})
		}
		recovery := w.Recovery
		if d.to < returned { // a client backs off only for as long as it has been kept from the quorum
			recovery = min(recovery, w.Quorum.Recovery+2*d.length())
		}
		// A system that never recovers must not stop the clocks for ever.
		from = max(from, min(d.to, w.Since.Add(w.Converge)).Add(recovery))
	}
	return append(calm, period{from, clock.Never})
}

// disturbances returns the faults, and those of their effects that last longer and that no program can shorten: TCP's back-off,
// a server's restart, and a handshake that is lost. go-zookeeper/zk waits almost seven sessions for the answer to one.
func disturbances(log *history.Log, end *history.Fact) (all periods) {
	x := held.Of(log)
	var faults periods
	away := absences{quorum: end.Guest.Wait.Quorum}
	for _, f := range x.Faults() {
		p := period{f.On.At, min(f.Felt, end.Guest.Wait.Since)}
		if faults = append(faults, p); !away.add(p, serversRemovedBy(f)) {
			all = append(all, p)
		}
	}
	if len(faults) == 0 {
		return nil
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Wire || op.Name != history.Handshake {
			continue
		}
		handshake := period{op.CallAt, cmp.Or(op.ReturnAt, end.At)}
		if op.Return == 0 && x.Died.Between(op.Client, op.Call, end.Seq) {
			continue
		}
		if slices.ContainsFunc(faults, func(f period) bool { return f.from <= handshake.to && handshake.from <= f.to }) {
			all = append(all, away.withDials(handshake))
		}
	}
	stopped := map[int]clock.Instant{}
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end.Seq; i++ {
		switch f := &log.Facts[i]; f.Kind {
		case history.Stopped:
			stopped[f.Server] = f.At
		case history.Started, factkind.ReadyAgain:
			if since, was := stopped[f.Server]; was && since >= faults[0].from && !away.add(period{since, f.At}, []int{f.Server}) {
				all = append(all, period{since, f.At})
			}
		}
	}
	return append(all, away.disturbances()...)
}
