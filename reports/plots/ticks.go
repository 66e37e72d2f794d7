package plots

import (
	"math"
	"strconv"

	"gonum.org/v1/plot"
)

func tick(at float64) plot.Tick {
	return plot.Tick{Value: at, Label: strconv.FormatFloat(at, 'g', 7, 64)}
}

// evenTicks are one, two or five times a power of ten apart. Those of gonum may be as few as two.
func evenTicks(from, to float64) []plot.Tick { return roundTicks(from, to, 7) }

// roundTicks divides a range into at most so many such parts.
func roundTicks(from, to, most float64) (all []plot.Tick) {
	unit := math.Pow(10, math.Floor(math.Log10((to-from)/most)))
	step := 10 * unit
	for _, times := range []float64{5, 2, 1} {
		if times*unit*most >= to-from {
			step = times * unit
		}
	}
	for n := math.Ceil(from / step); n*step <= to; n++ {
		all = append(all, tick(n*step))
	}
	return all
}

// logTicks name the powers of ten, and on a short axis their doubles and halves.
func logTicks(from, to float64) (all []plot.Tick) {
	for power := int(math.Floor(math.Log10(from))); math.Pow10(power) <= to; power++ {
		for _, times := range []float64{1, 2, 5} {
			t := tick(times * math.Pow10(power))
			if times > 1 && to > 300*from {
				t.Label = ""
			}
			if from <= t.Value && t.Value <= to {
				all = append(all, t)
			}
		}
	}
	return all
}
