package plots

import (
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Curve is how long something took, in milliseconds.
type Curve struct {
	Name  string
	Times outcome.Spread
}

// Panel is curves that share their axes.
type Panel struct {
	Title  string
	Curves []Curve
}

// Shares draws panels side by side: to the right the time, upwards the share that took no longer.
func Shares(f Format, panels ...Panel) ([]byte, error) {
	var row []Graph
	for _, p := range panels {
		g := Graph{Title: p.Title, X: Axis{Label: "time (s)"}, Y: Axis{Label: "share of all", Most: 1}}
		for _, c := range p.Curves {
			g.Series = append(g.Series, Series{Name: c.Name, Points: c.steps(), Line: true})
		}
		row = append(row, g)
	}
	return Graphs(f, 4, row)
}

// inks tell curves apart, also in grey: each has a colour and a rhythm.
var inks = []draw.LineStyle{
	{Color: blue}, {Color: vermillion}, {Color: green, Dashes: []vg.Length{6, 2}}, {Color: purple, Dashes: []vg.Length{6, 2}},
	{Color: orange, Dashes: []vg.Length{2, 2}}, {Color: sky, Dashes: []vg.Length{2, 2}}, {Color: black, Dashes: []vg.Length{8, 2, 2, 2}}, {Color: grey},
}

// steps goes up at each time by the share that took as long.
func (c Curve) steps() []Point {
	all, below := c.Times.Count(), 0
	line := []Point{{}}
	for _, ms := range sorting.Keys(c.Times) {
		below += c.Times[ms]
		line = append(line, Point{X: float64(ms) / 1000, Y: float64(below) / float64(all)})
	}
	return line
}
