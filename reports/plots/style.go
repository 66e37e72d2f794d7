package plots

import (
	"image/color"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// kind is how a mark looks. Points are drawn over bars, later kinds over earlier ones.
// When there are too many marks, later kinds are dropped last.
type kind uint8

const (
	request kind = iota
	failed
	call
	running
	session
	read
	leading
	belief
	elected
	accepted
	unanswered
	refused
	phantom
	expiry
	kinds = int(expiry) + 1
)

// The palette of Okabe and Ito, which colour-blind readers can tell apart. Shapes differ too.
var (
	black      = color.NRGBA{A: 255}
	orange     = color.NRGBA{R: 230, G: 159, B: 0, A: 255}
	sky        = color.NRGBA{R: 86, G: 180, B: 233, A: 255}
	green      = color.NRGBA{R: 0, G: 158, B: 115, A: 255}
	blue       = color.NRGBA{R: 0, G: 114, B: 178, A: 255}
	vermillion = color.NRGBA{R: 213, G: 94, B: 0, A: 255}
	purple     = color.NRGBA{R: 204, G: 121, B: 167, A: 255}
	grey       = color.NRGBA{R: 190, G: 190, B: 190, A: 255}
)

// Backgrounds and lesser text. The shade is opaque, so that faults which overlap do not darken a plot.
var (
	amber = color.NRGBA{R: 242, G: 190, B: 75, A: 255}
	shade = color.NRGBA{R: 252, G: 241, B: 217, A: 255}
	slate = color.NRGBA{R: 85, G: 92, B: 100, A: 255}
	mist  = color.NRGBA{R: 228, G: 228, B: 228, A: 255}
	veil  = color.NRGBA{R: 245, G: 245, B: 245, A: 180}
)

// look is the style of a kind. A bar has a height and a point a glyph. A request has neither: it is a tick, with a line
// until its end.
type look struct {
	label  string
	color  color.Color
	height vg.Length
	offset vg.Length // of the mark's middle above the row's
	glyph  draw.GlyphDrawer
	radius vg.Length
}

var looks = [kinds]look{
	request:    {label: "request, until its reply", color: slate, offset: -10.5},
	failed:     {label: "request that fails or has no reply", color: vermillion, offset: -10.5},
	call:       {label: "call between processes, in the timeline", color: purple, height: 1},
	running:    {label: "server runs", color: grey, height: 5},
	session:    {label: "session", color: black, offset: 8.5, height: 1},
	leading:    {label: "server leads", color: green, height: 10},
	belief:     {label: "believes that it holds the lock", color: sky, height: 12},
	elected:    {label: "believes that it leads", color: sky, height: 12},
	read:       {label: "read", color: black, glyph: draw.RingGlyph{}, radius: 2.2},
	accepted:   {label: "write", color: blue, glyph: draw.CircleGlyph{}, radius: 2.4},
	unanswered: {label: "write unanswered", color: black, glyph: draw.SquareGlyph{}, radius: 3},
	refused:    {label: "write refused", color: vermillion, glyph: boldCross{}, radius: 3},
	phantom:    {label: "phantom grant", color: purple, glyph: draw.PyramidGlyph{}, radius: 4},
	expiry:     {label: "session expires", color: black, offset: 8.5, glyph: boldCross{}, radius: 2.5},
}

// spacing is the least distance at which two marks can be told apart.
func (l look) spacing() vg.Length {
	if l.glyph != nil {
		return 6
	}
	return 1.5
}

func (l look) draw(g geometry, left, right, y vg.Length) {
	switch {
	case l.glyph != nil:
		g.area.DrawGlyphNoClip(draw.GlyphStyle{Color: l.color, Radius: l.radius, Shape: l.glyph}, vg.Point{X: (left + right) / 2, Y: y})
	case l.height > 0:
		g.box(l.color, left, right, y-l.height/2, y+l.height/2)
	default:
		line := draw.LineStyle{Color: l.color, Width: 0.6}
		g.area.StrokeLines(line, []vg.Point{{X: left, Y: y + 3}, {X: left, Y: y - 1.5}, {X: right, Y: y - 1.5}})
	}
}

var (
	violationLine = draw.LineStyle{Color: vermillion, Width: 1.1}
	breakLine     = draw.LineStyle{Color: slate, Width: 0.7, Dashes: []vg.Length{3, 2}}
)

func hairline(c color.Color) draw.LineStyle { return draw.LineStyle{Color: c, Width: 0.5} }

// boldCross is a cross that can be seen on a bar.
type boldCross struct{}

// DrawGlyph draws it: boldCross is a draw.GlyphDrawer.
func (boldCross) DrawGlyph(c *draw.Canvas, sty draw.GlyphStyle, at vg.Point) {
	line, r := draw.LineStyle{Color: sty.Color, Width: 1.6}, sty.Radius
	c.StrokeLine2(line, at.X-r, at.Y-r, at.X+r, at.Y+r)
	c.StrokeLine2(line, at.X-r, at.Y+r, at.X+r, at.Y-r)
}
