package plots

import (
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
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
	from, to actor.Actor
	at       clock.Instant
}

func callsIn(story []travel.Step) (all []peerCall) {
	for _, s := range story {
		if s.Between && s.Place.IsProcess() && s.Target.IsProcess() && s.Place != s.Target {
			all = append(all, peerCall{s.Place, s.Target, s.At})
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
			b.add(failed, actor.Process(c.From), c.Sent, c.Sent)
		default:
			b.add(request, actor.Process(c.From), c.Sent, c.Answered)
		}
	}
}
