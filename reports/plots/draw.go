package plots

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// lanes draws the rows of a chart, from top downwards.
type lanes struct {
	geometry
	*chart
	top vg.Length
}

func (l lanes) bottom() vg.Length { return l.top - rowHeight*vg.Length(len(l.rows)) }

// middle is the height of a row's bars. The space above them is for the numbers of steps.
func (l lanes) middle(row int) vg.Length { return l.top - rowHeight*(vg.Length(row)+0.63) }

// middleOf is that of a host's row. A step without one is shown among the faults.
func (l lanes) middleOf(who actor.Actor) vg.Length {
	if row, shown := l.rowOf[who]; shown {
		return l.middle(row)
	}
	return l.top - pinHeight/2
}

// drawRows names the rows, and shades each while a fault affects its host.
func (l lanes) drawRows() {
	for _, f := range l.faults {
		for _, who := range f.hit {
			if row, shown := l.rowOf[who]; shown && l.axis.shows(f.from, f.to) {
				top := l.top - rowHeight*vg.Length(row)
				l.box(shade, l.axis.x(f.from), l.axis.x(f.to), top-rowHeight, top)
			}
		}
	}
	for row, name := range l.rows {
		top := l.top - rowHeight*vg.Length(row)
		l.area.StrokeLine2(hairline(grey), l.axis.left(), top, l.axis.right(), top)
		l.rowLabel(l.axis, l.middle(row), name)
	}
}

// drawAxis draws the time axis and its grid.
func (l lanes) drawAxis() {
	y, style := l.bottom(), textStyle(plainText)
	style.XAlign = draw.XCenter
	for _, t := range l.axis.ticks() {
		x := l.axis.x(t.Value)
		l.area.StrokeLine2(hairline(mist), x, y, x, l.top)
		l.area.StrokeLine2(hairline(black), x, y, x, y-4)
		l.text(style, x, y-11, t.Label)
	}
	l.text(style, (l.axis.left()+l.axis.right())/2, y-25, timeLabel)
	l.area.StrokeLine2(hairline(black), l.axis.left(), y, l.axis.right(), y)
}

// drawWaits fades the compressed parts of the axis, and says how long they are.
func (l lanes) drawWaits() {
	y, style := l.bottom(), textStyle(smallText)
	style.XAlign = draw.XCenter
	for _, s := range l.axis {
		if !s.compressed {
			continue
		}
		l.box(veil, s.left, s.right, y, l.top)
		for _, x := range []vg.Length{s.left, s.right} {
			l.area.StrokeLine2(breakLine, x, y-4, x, l.top)
		}
		l.text(style, (s.left+s.right)/2, y-9, fmt.Sprintf("%.0f s", s.to-s.from))
		l.text(style, (s.left+s.right)/2, y-17, "compressed")
	}
}

// drawMarks draws bars before points, so that no bar hides a point.
func (l lanes) drawMarks() {
	for _, points := range []bool{false, true} {
		for k := range kind(kinds) {
			if (looks[k].glyph != nil) == points {
				l.drawKind(k)
			}
		}
	}
}

// drawKind leaves out each mark that would all but cover the one before it. A busy run has thousands of those.
func (l lanes) drawKind(k kind) {
	look := looks[k]
	if (k == request || k == failed) && l.found[belief]+l.found[elected]+l.found[read]+l.found[accepted] == 0 {
		look.offset = -3 // nothing else needs the middle of a client's row
	}
	previous := slices.Repeat([][2]vg.Length{{-width, -width}}, len(l.rows))
	for _, m := range l.marks {
		if m.kind != k {
			continue
		}
		left, right := l.axis.x(seconds(m.from)), l.axis.x(seconds(m.to))
		if p := previous[m.row]; left >= p[0] && left < p[0]+look.spacing() && right < p[1]+look.spacing() {
			continue
		}
		previous[m.row] = [2]vg.Length{left, right}
		y := l.middle(m.row) + look.offset
		look.draw(l.geometry, left, right, y)
		if style := textStyle(smallText); m.name != "" && style.Width(m.name)+2*gap < right-left {
			l.text(style, left+gap, y, m.name)
		}
	}
}
