package properties

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// owner is the incarnation that has stated a deadline which holds during faults.
type owner struct {
	running held.Intervals // in which it ran at its usual speed, by a correct clock
	end     *history.Fact  // nil while it lives
}

// addOwners completes the deadlines that hold during faults, from the facts before a position.
func addOwners(log *history.Log, all []*deadline, end uint64) {
	duringFaults := func(d *deadline) bool { return d.due != nil && statementOf(d.due).DuringFaults }
	if !slices.ContainsFunc(all, duringFaults) {
		return
	}
	var ends []*history.Fact
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end; i++ {
		if f := &log.Facts[i]; endsProgram(f) {
			ends = append(ends, f)
		}
	}
	faults := held.Of(log).Faults()
	for _, d := range all {
		if duringFaults(d) {
			ending := held.First(ends, func(f *history.Fact) bool { return f.Client == d.due.Client && f.Seq > d.due.Seq })
			d.owner = &owner{running: unhindered(faults, d.due.Client), end: ending}
		}
	}
}

// unhindered returns the times in which no fault keeps a process from meeting a timeout of its own.
func unhindered(faults []held.Fault, process int) (all held.Intervals) {
	var from clock.Instant
	for _, f := range faults {
		if !f.Hits(process) || !f.Is("pause", "slowcpu", "slowdisk", "stall") && !f.On.Fault.AffectsClock() {
			continue
		}
		if f.On.At > from {
			all = append(all, held.Between(from, f.On.At))
		}
		from = max(from, f.End())
	}
	return append(all, held.Between(from, clock.Never))
}

// clockRuns returns the times in which the clock of a deadline runs. Calm has those of the usual kind.
func (d *deadline) clockRuns(calm held.Intervals) held.Intervals {
	if d.owner != nil {
		return d.owner.running
	}
	return calm
}
