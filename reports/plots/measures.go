package plots

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

const (
	panelHeight  = 150 * vg.Length(1)
	panelLeft    = 72 * vg.Length(1)
	leastLatency = 0.1 // in milliseconds; a logarithmic axis has no 0
)

// Measures draws the latency and the throughput of a run's requests below its faults, and for ZooKeeper how stale the
// replies were.
func Measures(o *outcome.Outcome, f Format) ([]byte, error) {
	log, end := logOf(o), lastInstant(o)
	requests, faults := requestsOf(log.Ops), faultsOf(log, end)
	axis := measuredTime(requests, faults, seconds(end))
	axis.spread(panelLeft, width-edge)
	graphs := []Graph{
		{Y: Axis{Label: "latency (ms)", Log: true, Least: leastLatency}, Series: latencies(requests, axis, seconds(end))},
		{Y: Axis{Label: "throughput (1/s)"}, Series: throughput(requests, axis)},
	}
	if behind := staleness(log, axis); len(behind) > 0 && !(reports.Finding{Outcome: o}).Custom() {
		graphs = append(graphs, Graph{Y: Axis{Label: "transactions behind", Most: mostBehind(behind)}, Series: behind})
	}
	panels, err := panelsOf(graphs, faults, axis)
	if err != nil {
		return nil, err
	}
	strip := newFaultStrip(faults, axis)
	return f.paint(width, headerHeight+strip.height()+panelHeight*vg.Length(len(panels))+4, func(area draw.Canvas) {
		g := geometry{area}
		top := g.header(runTitle(o), summary(requests)+" "+extent(axis, seconds(end), strip))
		strip.draw(g, axis, top)
		top -= strip.height()
		for i, p := range panels {
			graphs[i].key(width).draw(area, axis.left(), top)
			drawPanel(p, area, axis, top-panelHeight, top-lineHeight-2)
			top -= panelHeight
		}
	})
}

// HasMeasures reports whether a run has recorded requests. Without any, Measures draws empty axes.
func HasMeasures(o *outcome.Outcome) bool { return len(requestsOf(logOf(o).Ops)) > 0 }

func panelsOf(graphs []Graph, faults []faultBar, a timeAxis) (all []*plot.Plot, err error) {
	for _, g := range graphs {
		g.X = Axis{Least: a.from(), Most: a.to()}
		for _, f := range faults {
			g.Shades = append(g.Shades, [2]float64{f.from, f.to})
		}
		p, err := g.plot()
		if err != nil {
			return nil, err
		}
		p.X.Tick.Marker = plot.ConstantTicks(a.ticks())
		all = append(all, p)
	}
	all[len(all)-1].X.Label.Text = timeLabel
	return all, nil
}

// drawPanel draws a plot so that its data lines up with a time axis.
func drawPanel(p *plot.Plot, area draw.Canvas, a timeAxis, bottom, top vg.Length) {
	label := textStyle(10)
	label.Rotation, label.XAlign = math.Pi/2, draw.XCenter
	geometry{area}.text(label, edge+6, (bottom+top)/2+12, p.Y.Label.Text)
	p.Y.Label.Text = "" // on a logarithmic axis, gonum would reserve room for it above the data
	area.Min.Y, area.Max.Y = bottom, top
	data := p.DataCanvas(area)
	p.Draw(draw.Crop(area, a.left()-data.Min.X, a.right()-data.Max.X, 0, 0))
}

// measuredTime covers the faults, the requests that did not end well, and the recovery from those. A run may go on for
// many times as long.
func measuredTime(requests []*history.Op, faults []faultBar, end float64) timeAxis {
	trouble, activity := 0.0, lastActivity(requests)
	for _, f := range faults {
		trouble = max(trouble, f.to)
	}
	for _, op := range requests {
		if op.Return != 0 && op.Status != history.OK && op.Code == 0 {
			trouble = max(trouble, seconds(op.ReturnAt))
		}
	}
	if trouble > 0 {
		activity = max(trouble, min(activity, trouble+longWait))
	}
	if activity > 0 {
		end = min(end, activity*1.02)
	}
	return timeAxis{{to: end}}
}

// summary counts the requests of the whole run, and gives quantiles of the latency of those that succeeded.
func summary(requests []*history.Op) string {
	if len(requests) == 0 {
		return "No request was recorded: that takes a workload, or a client that records its operations."
	}
	var took []float64
	for _, op := range requests {
		if endingOf(op) == endedOK {
			took = append(took, 1000*(seconds(op.ReturnAt)-seconds(op.CallAt)))
		}
	}
	s := fmt.Sprintf("Requests: %d, ok: %d.", len(requests), len(took))
	if n := len(took); n > 0 {
		sorting.Values(took)
		s += fmt.Sprintf(" Their latency: median %.1f ms, p99 %.1f ms, max %.1f ms.", took[n/2], took[n*99/100], took[n-1])
	}
	return s
}

// latencies has a point where each request was sent. One that was never answered lasts until the end of the run.
func latencies(requests []*history.Op, a timeAxis, end float64) []Series {
	var points [neverEnded + 1][]Point
	for _, op := range requests {
		ending, sent, ended := endingOf(op), seconds(op.CallAt), seconds(op.ReturnAt)
		if ending == neverEnded {
			ended = end
		}
		points[ending] = append(points[ending], Point{X: sent, Y: 1000 * (ended - sent)})
	}
	for i := range points {
		points[i] = distinct(points[i], a)
	}
	return bySeries(points, false)
}

// distinct keeps one of the points on the axis that would cover each other. Unlike sampling, that keeps every outlier.
func distinct(points []Point, a timeAxis) []Point {
	const cellWidth, cellsPerDecade = 3, 10
	taken := map[[2]int]bool{}
	return slices.DeleteFunc(points, func(p Point) bool {
		cell := [2]int{int(a.x(p.X) / cellWidth), int(cellsPerDecade * math.Log10(max(1, p.Y/leastLatency)))}
		if taken[cell] || !a.shows(p.X, p.X) {
			return true
		}
		taken[cell] = true
		return false
	})
}

// throughput counts the requests that ended in each of some equal parts of an axis, which begins at 0.
func throughput(requests []*history.Op, a timeAxis) []Series {
	parts := min(max(len(requests)/8, 20), 60) // few requests in a part would give noise
	step := a.to() / float64(parts)
	var points [neverEnded + 1][]Point
	for _, op := range requests {
		ending, at := endingOf(op), seconds(op.ReturnAt)
		if ending == neverEnded || !a.shows(at, at) {
			continue
		}
		for i := len(points[ending]); i <= parts; i++ {
			points[ending] = append(points[ending], Point{X: step * float64(i)})
		}
		line := points[ending]
		line[min(int(at/step), parts-1)].Y += 1 / step
		line[parts].Y = line[parts-1].Y
	}
	return bySeries(points, true)
}
