package plots

import (
	"fmt"
	"strings"
	"unicode"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Sizes of the drawing. Its height grows with the number of rows.
const (
	width     = 10 * vg.Inch
	rowHeight = 26 * vg.Length(1) // points
	margins   = 70 * vg.Length(1)
	pngDPI    = 144
)

// Timeline draws the run, in SVG with its fonts embedded: virtual time to the right, one
// row for each client and server, faults as shaded bands. An outcome without a history
// gives empty axes.
func Timeline(o *outcome.Outcome, f Format) ([]byte, error) {
	c := collect(o)
	l := newLegend(c, width)
	return f.paint(width, margins+l.height()+rowHeight*vg.Length(len(c.rows)), func(area draw.Canvas) {
		c.draw(draw.Crop(area, 0, -10, 0, -l.height()), heading(o, c))
		l.draw(area)
	})
}

func heading(o *outcome.Outcome, c *chart) string {
	s := fmt.Sprintf("%s, seed %s: %s", shown(o.Scenario), shown(o.Seed), o.Verdict)
	if c.hiddenRows > 0 {
		s += fmt.Sprintf(" (%d rows not shown)", c.hiddenRows)
	}
	return s
}

// shown makes a name from outside safe to draw: one line, not too long, and no character
// that XML forbids.
func shown(s string) string { return shownUpTo(s, 50) }

func shownUpTo(s string, longest int) string {
	runes := []rune(strings.Join(strings.Fields(s), " "))
	for i, r := range runes {
		if !unicode.IsPrint(r) {
			runes[i] = '?'
		}
	}
	if len(runes) > longest {
		return string(runes[:longest]) + "..."
	}
	return string(runes)
}
