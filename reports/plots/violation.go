package plots

import (
	"fmt"
	"image/color"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

const badgeRadius, pinHeight vg.Length = 6.5, 17

// keyStep is a step of the first screen.
type keyStep struct {
	travel.Step
	isCause bool
}

// violation is what the plots show of a finding. It is empty for a run without one.
type violation struct {
	message  []string // in lines
	evidence []uint64
	steps    []keyStep
	last     travel.Step // completes the violation, also if the first screen leaves it out; its Number is 0 without one
	calls    []peerCall
	instants []float64 // that the time axis must cover
}

func violationOf(f reports.Finding, story []travel.Step) (v violation) {
	if f.Finding.Rule == "" || f.Outcome.History == nil {
		return v
	}
	log := f.Outcome.History
	v.message = wrapped(f.Finding.Message, textStyle(plainText), width-2*edge)
	v.calls, v.evidence = callsIn(story), f.Finding.Evidence
	cause := []uint64{f.Finding.Cause}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Call == f.Finding.Cause {
			cause = append(cause, op.Return)
		}
		if op.Kind == history.Operation && slices.Contains(f.Finding.Evidence, op.Call) { // its step is only its return
			v.instants = append(v.instants, seconds(op.CallAt))
		}
		if op.Return == 0 && slices.Contains(f.Finding.Evidence, op.Call) { // that it never returns is part of the finding
			v.instants = append(v.instants, seconds(lastInstant(f.Outcome)))
		}
	}
	for _, s := range story {
		isCause := s.Pos != 0 && !s.Between && slices.Contains(cause, s.Pos)
		if s.Contradiction || s.Chief && isCause {
			v.last = s
		}
		if s.Chief {
			v.steps = append(v.steps, keyStep{s, isCause})
			v.instants = append(v.instants, seconds(s.At))
		}
	}
	for _, s := range story {
		if s.Fault || s.Contradiction || len(v.steps) < 2 { // a single event, such as a failed assertion, needs what led to it
			v.instants = append(v.instants, seconds(s.At))
		}
	}
	v.instants = append(v.instants, v.aftermath(log)...)
	return v
}

// aftermath returns instants towards the ends of the faults that outlast the last step. A rule with a deadline is
// violated by what does not happen in that time.
func (v violation) aftermath(log *history.Log) (instants []float64) {
	last := v.last
	if last.Number == 0 {
		return nil
	}
	_, busy := splitGaps(sorting.Sorted(slices.Values(v.instants)))
	for _, s := range log.FaultSpans() {
		if s.On.At <= last.At && last.At < s.End() {
			instants = append(instants, min(seconds(s.End()), seconds(last.At)+busy/3))
		}
	}
	return instants
}

// drawLine marks the last step of the violation, with a label above top.
func (v violation) drawLine(g geometry, a timeAxis, bottom, top vg.Length) {
	s := v.last
	if s.Number == 0 {
		return
	}
	x, label, style := a.x(seconds(s.At)), fmt.Sprintf("violation (step %d)", s.Number), textStyle(plainText)
	style.Color = vermillion
	g.area.StrokeLine2(violationLine, x, bottom, x, top)
	g.text(style, min(x-style.Width(label)/2, a.right()-style.Width(label)), top+7, label)
}

// drawPins puts the number of each step above its place. Middle returns that of a host's row.
func (v violation) drawPins(g geometry, a timeAxis, middle func(actor.Actor) vg.Length) {
	rows := map[vg.Length][]keyStep{}
	var order []vg.Length
	for _, s := range v.steps {
		y := middle(s.Place)
		if rows[y] == nil {
			order = append(order, y)
		}
		rows[y] = append(rows[y], s)
	}
	for _, y := range order {
		var places []vg.Length
		for _, s := range rows[y] {
			places = append(places, a.x(seconds(s.At)))
		}
		for i, x := range apart(places, a.right()) {
			g.area.StrokeLine2(violationLine, places[i], y, x, y+pinHeight)
			g.badge(x, y+pinHeight, rows[y][i].Number)
		}
	}
}

// apart moves badges so that they keep their order, and neither overlap nor pass the right edge.
func apart(places []vg.Length, right vg.Length) []vg.Length {
	const distance = 2*badgeRadius + 1
	places = slices.Clone(places)
	for i := 1; i < len(places); i++ {
		places[i] = max(places[i], places[i-1]+distance)
	}
	for i := len(places) - 1; i >= 0; i-- {
		places[i] = min(places[i], right)
		right = places[i] - distance
	}
	return places
}

func (g geometry) badge(x, y vg.Length, number int) {
	g.area.DrawGlyphNoClip(draw.GlyphStyle{Color: vermillion, Radius: badgeRadius, Shape: draw.CircleGlyph{}}, vg.Point{X: x, Y: y})
	style := textStyle(smallText)
	style.Color, style.XAlign = color.White, draw.XCenter
	g.text(style, x, y, fmt.Sprint(number))
}

// The columns of the caption.
const timeEnd, sentenceStart = edge + 72, edge + 80

// caption returns the lines of a step's sentence, and the call site to their right.
func (s keyStep) caption() (lines []string, site string) {
	sentence := s.Sentence()
	if s.isCause && !s.Contradiction {
		sentence = "the cause: " + sentence
	}
	site = fitted(s.Site, faintText(), width/2)
	return wrapped(sentence, textStyle(plainText), width-edge-sentenceStart-faintText().Width(site+"  ")), site
}

func (v violation) captionHeight() vg.Length {
	n := len(v.message)
	for _, s := range v.steps {
		lines, _ := s.caption()
		n += len(lines)
	}
	return lineHeight * vg.Length(n)
}

// drawCaption writes the message and the steps, in the words of the report.
func (v violation) drawCaption(g geometry, top vg.Length) {
	style, margin := textStyle(plainText), faintText()
	margin.XAlign = draw.XRight
	y := top - lineHeight/2
	for _, line := range v.message {
		g.text(style, edge, y+2, line)
		y -= lineHeight
	}
	for _, s := range v.steps {
		lines, site := s.caption()
		g.badge(edge+badgeRadius, y, s.Number)
		g.text(margin, timeEnd, y, s.At.String())
		g.text(margin, width-edge, y, site)
		for _, line := range lines {
			g.text(style, sentenceStart, y, line)
			y -= lineHeight
		}
	}
}
