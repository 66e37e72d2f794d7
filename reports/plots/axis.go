package plots

import (
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

const (
	// longWait is the least time, in seconds, that an axis compresses. Common timeouts are shorter, and stay to scale.
	longWait = 10.0
	// waitShare is the part of the width that all compressed waits get together.
	waitShare = 0.16
	// tickSpacing is the least distance of two ticks.
	tickSpacing = 48 * vg.Length(1)
)

// segment is a part of a time axis, in seconds.
type segment struct {
	from, to    float64
	compressed  bool
	left, right vg.Length
}

// timeAxis has adjacent segments, of which none is empty. Those that are not compressed have the same scale.
type timeAxis []segment

// axisAround covers some instants, with a margin, within a run that lasts until end. It compresses the waits between
// them that would take most of the width.
func axisAround(instants []float64, end float64) timeAxis {
	instants = sorting.Sorted(slices.Values(instants))
	shortestWait, busy := splitGaps(instants)
	margin := max(busy/10, 0.001)
	if busy == 0 {
		margin = 0.5
	}
	var a timeAxis
	from, last := max(0, instants[0]-margin/2), instants[0]
	for _, at := range instants[1:] {
		if at-last >= shortestWait {
			wait := segment{from: last + margin, to: at - margin, compressed: true}
			a = append(a, segment{from: from, to: wait.from}, wait)
			from = wait.to
		}
		last = at
	}
	return append(a, segment{from: from, to: min(last+margin, end+margin/4)})
}

// splitGaps returns the shortest gap between sorted instants that is worth compressing, and the sum of the shorter ones.
func splitGaps(instants []float64) (shortestWait, busy float64) {
	var gaps []float64
	for i := 1; i < len(instants); i++ {
		gaps = append(gaps, instants[i]-instants[i-1])
	}
	sorting.Values(gaps)
	for _, gap := range gaps {
		if gap > longWait && gap > 2*busy {
			return gap, busy
		}
		busy += gap
	}
	return math.Inf(1), busy
}

// spread places the segments between two edges.
func (a timeAxis) spread(left, right vg.Length) {
	var busy, waits float64
	for _, s := range a {
		if s.compressed {
			waits++
		} else {
			busy += s.to - s.from
		}
	}
	whole, busyShare := right-left, 1-waitShare*min(waits, 1)
	for i, s := range a {
		share := busyShare * (s.to - s.from) / busy
		if s.compressed {
			share = waitShare / waits
		}
		a[i].left, a[i].right = left, left+whole*vg.Length(share)
		left = a[i].right
	}
}

func (a timeAxis) from() float64    { return a[0].from }
func (a timeAxis) to() float64      { return a[len(a)-1].to }
func (a timeAxis) left() vg.Length  { return a[0].left }
func (a timeAxis) right() vg.Length { return a[len(a)-1].right }

// shows reports whether a part of an interval is on the axis.
func (a timeAxis) shows(from, to float64) bool { return to >= a.from() && from <= a.to() }

// x returns the place of an instant, or the nearer edge if it is outside.
func (a timeAxis) x(at float64) vg.Length {
	for _, s := range a {
		if at <= s.to {
			return s.left + (s.right-s.left)*vg.Length(max(0, at-s.from)/(s.to-s.from))
		}
	}
	return a.right()
}

// ticks returns round instants in the segments that are to scale.
func (a timeAxis) ticks() (all []plot.Tick) {
	for _, s := range a {
		if !s.compressed {
			all = append(all, roundTicks(s.from, s.to, float64((s.right-s.left)/tickSpacing))...)
		}
	}
	return all
}
