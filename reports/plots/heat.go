package plots

import (
	"fmt"
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// heat is counts by row and column. Each cell shows its number, so that the colours need no legend.
type heat [][]int

// Plot implements plot.Plotter.
func (h heat) Plot(area draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&area)
	style, most := textStyle(9), slices.Max(append(slices.Concat(h...), 0))
	style.XAlign, style.YAlign = -0.5, -0.5
	for i, row := range h {
		for j, n := range row {
			across, up := float64(j), float64(i)
			geometry{area: area}.box(tint(n, most), x(across-0.5)+0.5, x(across+0.5)-0.5, y(up-0.5)+0.5, y(up+0.5)-0.5)
			area.FillText(style, vg.Point{X: x(across), Y: y(up)}, fmt.Sprint(n))
		}
	}
}

// tint goes from white to sky blue by the logarithm: once differs more from never than from twice.
func tint(n, most int) color.Color {
	if n <= 0 {
		return color.White
	}
	depth := 0.15 + 0.85*math.Log1p(float64(n))/math.Log1p(float64(most))
	mix := func(full uint8) uint8 { return 255 - uint8(depth*float64(255-full)) }
	return color.NRGBA{R: mix(sky.R), G: mix(sky.G), B: mix(sky.B), A: 255}
}
