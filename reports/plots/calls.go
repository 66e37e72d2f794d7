package plots

import (
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
)

// drawCalls draws each call of the timeline as an arrow from the row of its sender to that of its receiver.
func (l lanes) drawCalls(calls []peerCall) {
	const head = 4
	for _, c := range calls {
		x, from, to := l.axis.x(seconds(c.at)), l.middleOf(c.from), l.middleOf(c.to)
		back := vg.Length(math.Copysign(head, float64(from-to)))
		line := draw.LineStyle{Color: looks[call].color, Width: looks[call].height}
		l.area.StrokeLine2(line, x, from, x, to)
		l.area.FillPolygon(line.Color, []vg.Point{{X: x, Y: to}, {X: x - head/2, Y: to + back}, {X: x + head/2, Y: to + back}})
	}
}

// peerCall is a step in which one process calls another, as over HTTP.
type peerCall struct {
	from, to source
	at       clock.Instant
}

func callsIn(story []reports.Step, log *history.Log) (all []peerCall) {
	for _, s := range story {
		from, to := hostOf(s, log), hostOf(reports.Step{Actor: s.Target}, log)
		if s.Between && from.number > 0 && to.number > 0 && from != to {
			all = append(all, peerCall{from, to, s.At})
		}
	}
	return all
}

// calls shows how long the calls between Go programs took, as requests does for operations.
func (b *builder) calls(log *history.Log) {
	if log.Annotations == nil {
		return
	}
	for _, c := range log.Annotations.Calls {
		switch {
		case c.OneWay:
		case c.Answered == clock.Never:
			b.add(failed, sourceOf(c.From), c.Sent, c.Sent)
		default:
			b.add(request, sourceOf(c.From), c.Sent, c.Answered)
		}
	}
}
