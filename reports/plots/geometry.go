package plots

import (
	"image/color"
	"sort"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Sizes, in points.
const (
	smallText, plainText, titleText = 8, 9, 12

	edge         = 14 * vg.Length(1) // the free margin on both sides
	headerHeight = 54 * vg.Length(1)
)

// textStyle is one typeface for everything, so that a drawing has one outline for each letter.
func textStyle(size vg.Length) text.Style {
	return text.Style{
		Color:   color.Black,
		Font:    font.Font{Typeface: "Liberation", Variant: "Sans", Size: size},
		Handler: plot.DefaultTextHandler,
	}
}

func faintText() text.Style {
	style := textStyle(plainText)
	style.Color = slate
	return style
}

// restyle gives s the common typeface and keeps its alignment.
func restyle(s *text.Style, size vg.Length) { s.Font = textStyle(size).Font }

// fitted is shown, shortened to a width.
func fitted(s string, style text.Style, room vg.Length) string {
	const longest = 250
	if whole := shownUpTo(s, longest); style.Width(whole) <= room {
		return whole
	}
	tooLong := sort.Search(longest, func(n int) bool { return style.Width(shownUpTo(s, n)) > room })
	return shownUpTo(s, max(0, tooLong-1))
}

// wrapped breaks a text into a few lines, and shortens the last.
func wrapped(s string, style text.Style, room vg.Length) (lines []string) {
	const maxLines = 3
	for _, word := range strings.Fields(shownUpTo(s, 1000)) {
		if n := len(lines); n == maxLines || n > 0 && style.Width(lines[n-1]+" "+word) <= room {
			lines[n-1] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	for i := range lines {
		lines[i] = fitted(lines[i], style, room)
	}
	return lines
}

// geometry draws simple shapes on a canvas.
type geometry struct{ area draw.Canvas }

// box fills a rectangle that is at least visible: the shortest interval is an event too.
func (g geometry) box(c color.Color, x0, x1, y0, y1 vg.Length) {
	x1 = max(x1, x0+0.8)
	g.area.FillPolygon(c, []vg.Point{{X: x0, Y: y0}, {X: x1, Y: y0}, {X: x1, Y: y1}, {X: x0, Y: y1}})
}

// text writes a line whose digits are centered on y.
func (g geometry) text(style text.Style, x, y vg.Length, s string) {
	style.YAlign = -0.4
	g.area.FillText(style, vg.Point{X: x, Y: y}, s)
}

func (g geometry) rowLabel(a timeAxis, y vg.Length, label string) {
	style := textStyle(plainText)
	style.XAlign = draw.XRight
	g.text(style, a.left()-6, y, label)
}

// header writes two lines at the top, and returns where the drawing begins.
func (g geometry) header(title, subtitle string) vg.Length {
	top, room := g.area.Max.Y, width-2*edge
	g.text(textStyle(titleText), edge, top-16, fitted(title, textStyle(titleText), room))
	g.text(faintText(), edge, top-32, fitted(subtitle, faintText(), room))
	return top - headerHeight
}
