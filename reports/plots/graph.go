package plots

import (
	"fmt"
	"image/color"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Graph is points, or lines through them, between two axes.
type Graph struct {
	Title  string
	X, Y   Axis
	Series []Series
	Shades [][2]float64 // what is special along the x axis, from and to
	Counts [][]int      // of a heat map: by the names along y, and then along x
}

// Axis is one, with its unit in the label.
type Axis struct {
	Label string
	Log   bool     // values below its Least are drawn there
	Least float64  // of a logarithmic axis, above 0; of another where it begins
	Most  float64  // 0: as far as there is something
	Names []string // stand at 0, 1 and so on, in the place of numbers
}

// Series is what belongs together in a graph.
type Series struct {
	Name   string
	Points []Point
	Line   bool // that stays where it is until the next point
}

// Point is one, and along the x axis within what it may be; both 0 if that is not known.
type Point struct{ X, Y, Low, High float64 }

// plot makes what gonum draws.
func (g Graph) plot() (*plot.Plot, error) {
	p := plot.New()
	p.Title.Text = shownUpTo(g.Title, 130)
	p.Title.Padding = 4
	restyle(&p.Title.TextStyle, 11)
	g.X.apply(&p.X)
	g.Y.apply(&p.Y)
	grid := plotter.NewGrid()
	grid.Horizontal.Color, grid.Vertical.Color = color.Gray{Y: 225}, color.Gray{Y: 225}
	if g.Counts == nil {
		p.Add(shades(g.Shades), grid)
	}
	p.Add(heat(g.Counts))
	for i, s := range g.Series {
		if err := g.add(p, s, i); err != nil {
			return nil, fmt.Errorf("plots: graph %q: %w", g.Title, err)
		}
	}
	g.X.bound(&p.X)
	g.Y.bound(&p.Y)
	return p, nil
}

func (a Axis) apply(to *plot.Axis) {
	to.Label.Text = shown(a.Label)
	restyle(&to.Label.TextStyle, 10)
	restyle(&to.Tick.Label, 9)
	to.Tick.Marker, to.Label.Padding = plot.TickerFunc(evenTicks), 3
	if a.Log {
		to.Scale, to.Tick.Marker = plot.LogScale{}, plot.TickerFunc(logTicks)
	}
	if len(a.Names) > 0 {
		var ticks []plot.Tick
		for i, name := range a.Names {
			ticks = append(ticks, plot.Tick{Value: float64(i), Label: shown(name)})
		}
		to.Tick.Marker, to.Tick.Length = plot.ConstantTicks(ticks), 3
	}
}

// bound says from where to where the axis goes. No length is 0: there would be nothing to draw on.
func (a Axis) bound(to *plot.Axis) {
	switch to.Min = a.Least; {
	case a.Most > 0:
		to.Max = a.Most
	case a.Log:
		to.Max *= 1.5 // what is greatest is not to touch the edge
	default:
		to.Max += (to.Max - to.Min) / 20
	}
	if n := len(a.Names); n > 0 {
		to.Min, to.Max = -0.5, float64(n)-0.5
	}
	if a.Log {
		to.Max = max(to.Max, 10*a.Least)
	} else if !(to.Max > to.Min) {
		to.Max = to.Min + 1
	}
}

// place keeps a value on the axis.
func (a Axis) place(v float64) float64 {
	if a.Log {
		return max(v, a.Least)
	}
	return v
}

// crowd is the number of points above which a series has smaller ones.
const crowd = 100

func (g Graph) add(p *plot.Plot, s Series, nth int) error {
	var at plotter.XYs
	for _, x := range s.Points {
		at = append(at, plotter.XY{X: g.X.place(x.X), Y: g.Y.place(x.Y)})
	}
	if len(at) == 0 {
		return nil
	}
	if s.Line {
		line, err := plotter.NewLine(at)
		if err != nil {
			return err
		}
		line.StepStyle, line.LineStyle = plotter.PostStep, inks[nth%len(inks)]
		line.Width = 1.4
		p.Add(line)
		return nil
	}
	points, err := plotter.NewScatter(at)
	if err != nil {
		return err
	}
	points.GlyphStyle = glyph(nth)
	if len(at) > crowd {
		points.Radius /= 2
	}
	p.Add(spans{g, s, nth}, points)
	return nil
}

// inks tell curves apart, also in grey: each has a colour and a rhythm.
var inks = []draw.LineStyle{
	{Color: blue}, {Color: vermillion}, {Color: green, Dashes: []vg.Length{6, 2}}, {Color: purple, Dashes: []vg.Length{6, 2}},
	{Color: orange, Dashes: []vg.Length{2, 2}}, {Color: sky, Dashes: []vg.Length{2, 2}}, {Color: black, Dashes: []vg.Length{8, 2, 2, 2}}, {Color: grey},
}

// glyph tells series apart, also in grey: each has a colour and a shape.
func glyph(nth int) draw.GlyphStyle {
	shapes := []draw.GlyphDrawer{draw.CircleGlyph{}, boldCross{}, draw.PyramidGlyph{}, draw.SquareGlyph{}, draw.RingGlyph{}}
	return draw.GlyphStyle{Color: inks[nth%len(inks)].Color, Radius: 2.4, Shape: shapes[nth%len(shapes)]}
}

// spans are the lines that say within what a point may be.
type spans struct {
	Graph
	Series
	nth int
}

// Plot implements plot.Plotter.
func (s spans) Plot(area draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&area)
	style := draw.LineStyle{Color: inks[s.nth%len(inks)].Color, Width: 1.4}
	for _, at := range s.Points {
		if at.High > at.Low {
			area.StrokeLine2(style, x(s.X.place(at.Low)), y(at.Y), x(s.X.place(at.High)), y(at.Y))
		}
	}
}

// DataRange implements plot.DataRanger.
func (s spans) DataRange() (xmin, xmax, ymin, ymax float64) {
	first := s.Points[0]
	xmin, xmax, ymin, ymax = first.X, first.X, first.Y, first.Y
	for _, at := range s.Points {
		xmin, xmax, ymin, ymax = min(xmin, at.X), max(xmax, at.X, at.High), min(ymin, at.Y), max(ymax, at.Y)
	}
	return xmin, xmax, ymin, ymax
}

// shades are drawn behind everything else, as high as the graph.
type shades [][2]float64

// Plot implements plot.Plotter.
func (s shades) Plot(area draw.Canvas, p *plot.Plot) {
	x, _ := p.Transforms(&area)
	g := geometry{area: area}
	for _, one := range s {
		from, to := max(x(one[0]), area.Min.X), min(x(one[1]), area.Max.X)
		if from <= to {
			g.box(shade, from, min(max(to, from+0.8), area.Max.X), area.Min.Y, area.Max.Y)
		}
	}
}

// Graphs draws rows of graphs, each as many wide as the others. What stands above another has the same left edge. Height is
// that of a row, in inches.
func Graphs(f Format, height float64, rows ...[]Graph) ([]byte, error) {
	legend, room := vg.Length(0), width/vg.Length(len(rows[0]))-2*keyIndent
	var drawn [][]*plot.Plot
	for _, row := range rows {
		var line []*plot.Plot
		for _, g := range row {
			p, err := g.plot()
			if err != nil {
				return nil, err
			}
			line, legend = append(line, p), max(legend, g.key(room).height())
		}
		drawn = append(drawn, line)
	}
	return f.paint(width, vg.Length(height*float64(len(rows)))*vg.Inch, func(area draw.Canvas) {
		tiles := draw.Tiles{Rows: len(rows), Cols: len(rows[0]), PadTop: legend + 5, PadY: legend + 6, PadX: 14, PadRight: 14, PadLeft: 4, PadBottom: 4}
		places := plot.Align(drawn, tiles, area)
		for i, row := range rows {
			for j, g := range row {
				drawn[i][j].Draw(places[i][j])
				g.key(room).draw(area, width*vg.Length(j)/vg.Length(len(row))+keyIndent, places[i][j].Max.Y+legend+3)
			}
		}
	})
}

// keyIndent is what a legend leaves free on both sides, in points.
const keyIndent = 20

// key is the legend of a graph: names in lines, above the graph, where no data is.
type key struct {
	series []Series
	nth    []int
	at     []vg.Point // from the left, and downwards
}

func (g Graph) key(room vg.Length) (k key) {
	style, left, line := textStyle(9), vg.Length(0), vg.Length(0)
	for i, s := range g.Series {
		if s.Name == "" {
			continue
		}
		need := swatch + 4 + style.Width(shown(s.Name))
		if left > 0 && left+need > room {
			left, line = 0, line+1
		}
		k.series, k.nth, k.at = append(k.series, s), append(k.nth, i), append(k.at, vg.Point{X: left, Y: line * lineHeight})
		left += need + gap
	}
	return k
}

func (k key) height() vg.Length {
	if len(k.at) == 0 {
		return 0
	}
	return k.at[len(k.at)-1].Y + lineHeight
}

func (k key) draw(area draw.Canvas, left, top vg.Length) {
	style := textStyle(9)
	style.YAlign = -0.5
	for i, s := range k.series {
		x, y := left+k.at[i].X, top-k.at[i].Y-lineHeight/2
		if s.Line {
			ink := inks[k.nth[i]%len(inks)]
			ink.Width = 1.4
			area.StrokeLine2(ink, x, y, x+swatch, y)
		} else {
			area.DrawGlyphNoClip(glyph(k.nth[i]), vg.Point{X: x + swatch/2, Y: y})
		}
		area.FillText(style, vg.Point{X: x + swatch + 4, Y: y}, shown(s.Name))
	}
}
