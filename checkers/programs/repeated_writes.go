package programs

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// A system can fail to come to rest although each of its calls succeeds, as when it registers again at each event that its own
// registration causes. Only a run without faults shows how busy it is meant to be, so the judge sets the limit.

const (
	// busyWindow is the time over which writes are counted.
	busyWindow = 2 * time.Second
	// LeastRepeats is how often a write must be repeated in that time, however idle the system is without faults.
	LeastRepeats = 20
)

func isGuestWrite(op *history.Op) bool {
	return op.Kind == history.Wire && op.Client != probe && changesState(op) && !held.IsClose(op)
}

// repeatedWrite returns the most frequent write of one process to one path, in the window that ends at an instant.
func repeatedWrite(l *history.Log, end clock.Instant) (most []*history.Op) {
	type write struct {
		client int
		name   string
		path   wire.Path
	}
	all := map[write][]*history.Op{}
	for i := len(l.Ops) - 1; i >= 0 && end.Sub(l.Ops[i].CallAt) <= busyWindow; i-- {
		if op := &l.Ops[i]; op.CallAt <= end && isGuestWrite(op) {
			w := write{op.Client, op.Name, op.Path}
			if all[w] = append(all[w], op); len(all[w]) > len(most) {
				most = all[w]
			}
		}
	}
	return most
}

// FinalRepeats returns how often that write was made just before the programs were told to stop, if the faults were over by then.
// The history must be sorted.
func FinalRepeats(l *history.Log) int {
	healed := slices.IndexFunc(l.Facts, func(f history.Fact) bool { return f.Kind == history.Healed })
	census := slices.IndexFunc(l.Facts, func(f history.Fact) bool { return f.Kind == history.Census })
	if healed < 0 || census < 0 || l.Facts[census].Guest.Since.Sub(l.Facts[healed].At) < busyWindow {
		return 0
	}
	return len(repeatedWrite(l, l.Facts[census].Guest.Since))
}

// PeakWrites returns the most writes that all programs together have made in such a window. It leaves out the first, which is their set-up.
func PeakWrites(l *history.Log) (peak int) {
	var from clock.Instant
	windows, count := 0, 0
	for i := range l.Ops {
		op := &l.Ops[i]
		if !isGuestWrite(op) {
			continue
		}
		if windows == 0 || op.CallAt.Sub(from) > busyWindow {
			from, count = op.CallAt, 0
			windows++
		}
		if count++; windows > 1 {
			peak = max(peak, count)
		}
	}
	return peak
}

// checkRepeats judges the end of a wait for rest.
func checkRepeats(x *run, r *checkers.Result) {
	i := slices.IndexFunc(x.Facts, func(f history.Fact) bool { return f.Kind == factkind.RestAwaited })
	if i < 0 || x.Healed == nil {
		return
	}
	end := &x.Facts[i]
	if writes := repeatedWrite(x.Log, end.At); len(writes) >= end.Guest.Group.Count {
		first, last := writes[len(writes)-1], writes[0]
		r.Find(Rests, "it keeps repeating a write", outcome.Bug, []uint64{first.Call, last.Call},
			"%s after the faults, %s still sent %s %s %d times in %v, which is far more than all programs write without faults",
			end.At.Sub(x.Healed.At).Round(time.Second), who(r, last.Client), last.Name, last.Path, len(writes), busyWindow)
	}
}
