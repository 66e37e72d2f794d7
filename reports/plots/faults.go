package plots

import (
	"fmt"
	"slices"

	"gonum.org/v1/plot/vg"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

const (
	laneHeight = 14 * vg.Length(1)
	maxLanes   = 24
)

// faultBar is one fault that fired. Its times are in seconds.
type faultBar struct {
	name     string
	from, to float64
	hit      []actor.Actor
}

// faultsOf returns the faults of a run that ends at an instant.
func faultsOf(log *history.Log, end clock.Instant) (all []faultBar) {
	for _, f := range travel.FaultsOf(log) {
		from, to := min(max(f.On.At, 0), end), end
		if f.Off != nil {
			to = min(max(f.Off.At, from), end)
		}
		all = append(all, faultBar{shownUpTo(f.Name, 60), seconds(from), seconds(to), f.Hit})
	}
	return all
}

// faultGroup is a fault, or several of one name in quick succession, with one label.
type faultGroup struct {
	bars        []faultBar
	label       string
	labelAt     vg.Length
	left, right vg.Length // of bars and label together
}

// faultStrip has the faults of a time axis in lanes. No two groups of a lane overlap.
type faultStrip struct {
	lanes  [][]faultGroup
	hidden int // faults that are off the axis, or found no lane
}

func newFaultStrip(faults []faultBar, a timeAxis) faultStrip {
	s := faultStrip{hidden: len(faults)}
	for _, g := range groupFaults(faults, a) {
		g.placeLabel(a)
		lane := slices.IndexFunc(s.lanes, func(l []faultGroup) bool { return l[len(l)-1].right+gap < g.left })
		switch {
		case lane >= 0:
			s.lanes[lane] = append(s.lanes[lane], g)
		case len(s.lanes) < maxLanes:
			s.lanes = append(s.lanes, []faultGroup{g})
		default:
			continue
		}
		s.hidden -= len(g.bars)
	}
	return s
}

func groupFaults(faults []faultBar, a timeAxis) (all []faultGroup) {
	for _, f := range faults {
		if !a.shows(f.from, f.to) {
			continue
		}
		left, right := a.x(f.from), a.x(f.to)
		i := slices.IndexFunc(all, func(g faultGroup) bool { return g.bars[0].name == f.name && left < g.right+2*gap })
		if i < 0 {
			i = len(all)
			all = append(all, faultGroup{left: left})
		}
		all[i].bars, all[i].right = append(all[i].bars, f), max(all[i].right, right)
	}
	return all
}

// placeLabel puts the label on a bar if it fits, or else beside the bars if it fits there.
func (g *faultGroup) placeLabel(a timeAxis) {
	const padding = 4
	g.label = g.bars[0].name
	if len(g.bars) > 1 {
		g.label += fmt.Sprintf(" (%d times)", len(g.bars))
	}
	need := textStyle(smallText).Width(g.label) + padding
	wide := slices.IndexFunc(g.bars, func(f faultBar) bool { return a.x(f.from)+need+padding <= a.x(f.to) })
	switch {
	case wide >= 0:
		g.labelAt = a.x(g.bars[wide].from) + padding
	case g.right+need <= a.right():
		g.labelAt = g.right + padding
		g.right += need
	case g.left-need < a.left():
		g.labelAt = g.left + padding
	default:
		g.left -= need
		g.labelAt = g.left
	}
}

func (s faultStrip) height() vg.Length { return laneHeight*vg.Length(max(1, len(s.lanes))) + 4 }

func (s faultStrip) draw(g geometry, a timeAxis, top vg.Length) {
	g.rowLabel(a, top-laneHeight/2, "faults")
	if len(s.lanes) == 0 {
		g.text(faintText(), a.left()+4, top-laneHeight/2, "none")
	}
	for i, lane := range s.lanes {
		middle := top - laneHeight*(vg.Length(i)+0.5)
		for _, group := range lane {
			for _, f := range group.bars {
				g.box(amber, a.x(f.from), max(a.x(f.to), a.x(f.from)+2), middle-5.5, middle+5.5)
			}
			g.text(textStyle(smallText), group.labelAt, middle, group.label)
		}
	}
}
