package properties

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

// calmPeriods returns the times in which the clocks of deadlines run, in order. The last one has no end.
func calmPeriods(log *history.Log, end *history.Fact) (calm held.Intervals) {
	w := end.Guest.Wait
	all := disturbances(log, end)
	slices.SortFunc(all, func(a, b held.Interval) int { return cmp.Compare(a.From, b.From) })
	var from clock.Instant
	returned := endOfLongestAbsence(log, w)
	for _, d := range all {
		if d.From > from {
			calm = append(calm, held.Between(from, d.From))
		}
		recovery := w.Recovery
		if d.To < returned { // a client backs off only for as long as it has been kept from the quorum
			recovery = min(recovery, w.Quorum.Recovery+2*d.Length())
		}
		// A system that never recovers must not stop the clocks for ever.
		from = max(from, min(d.To, w.Since.Add(w.Converge)).Add(recovery))
	}
	return append(calm, held.Between(from, clock.Never))
}

// disturbances returns the faults, and those of their effects that last longer and that no program can shorten: TCP's back-off,
// a server's restart, and a handshake that is lost. go-zookeeper/zk waits almost seven sessions for the answer to one.
func disturbances(log *history.Log, end *history.Fact) (all held.Intervals) {
	x := held.Of(log)
	var faults held.Intervals
	away := absences{quorum: end.Guest.Wait.Quorum}
	for _, f := range x.Faults() {
		p := f.Noticeable().Until(end.Guest.Wait.Since)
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
		handshake := held.Between(op.CallAt, cmp.Or(op.ReturnAt, end.At))
		if op.Return == 0 && x.Died.Between(op.Client, op.Call, end.Seq) {
			continue
		}
		if slices.ContainsFunc(faults, handshake.Touches) {
			all = append(all, away.withDials(handshake))
		}
	}
	stopped := map[int]clock.Instant{}
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end.Seq; i++ {
		switch f := &log.Facts[i]; f.Kind {
		case history.Stopped:
			stopped[f.Server] = f.At
		case history.Started, factkind.ReadyAgain:
			if since, was := stopped[f.Server]; was && since >= faults[0].From && !away.add(held.Between(since, f.At), []int{f.Server}) {
				all = append(all, held.Between(since, f.At))
			}
		}
	}
	return append(all, away.disturbances()...)
}
