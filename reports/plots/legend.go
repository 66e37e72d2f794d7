package plots

import (
	"fmt"

	"gonum.org/v1/plot/vg"
)

// Sizes of the legend, in points.
const (
	swatch     = 18 * vg.Length(1)
	gap        = 14 * vg.Length(1)
	lineHeight = 15 * vg.Length(1)
)

// legend explains the kinds that occur.
type legend struct{ lines [][]entry }

type entry struct {
	look
	left vg.Length
}

// newLegend lays the entries out in lines.
func newLegend(c *chart) legend {
	var l legend
	left := width // the first entry starts a line
	for k := range kind(kinds) {
		if c.found[k] == 0 {
			continue
		}
		e := entry{look: looks[k]}
		if c.kept[k] < c.found[k] {
			e.label += fmt.Sprintf(" (%d of %d drawn)", c.kept[k], c.found[k])
		}
		need := e.sampleWidth() + 4 + faintText().Width(e.label)
		if left+need > width-edge {
			l.lines, left = append(l.lines, nil), edge
		}
		e.left = left
		left += need + gap
		last := len(l.lines) - 1
		l.lines[last] = append(l.lines[last], e)
	}
	return l
}

func (e entry) sampleWidth() vg.Length {
	if e.glyph != nil {
		return 2 * e.radius
	}
	return swatch
}

func (l legend) height() vg.Length { return 6 + lineHeight*vg.Length(len(l.lines)) }

func (l legend) draw(g geometry, top vg.Length) {
	for i, line := range l.lines {
		middle := top - lineHeight*(vg.Length(i)+0.5)
		for _, e := range line {
			e.draw(g, e.left, e.left+e.sampleWidth(), middle)
			g.text(faintText(), e.left+e.sampleWidth()+4, middle, e.label)
		}
	}
}
