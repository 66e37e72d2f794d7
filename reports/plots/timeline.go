package plots

import (
	"fmt"
	"strings"
	"unicode"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Sizes of the drawing. Its height grows with the number of rows.
const (
	width      = 10 * vg.Inch
	rowHeight  = 38 * vg.Length(1) // points
	axisHeight = 36 * vg.Length(1)
	pngDPI     = 144
)

const timeLabel = "virtual time (s)"

// Timeline draws the time that leads to the first finding of a run, or the run itself if it has none.
func Timeline(o *outcome.Outcome, f Format) ([]byte, error) {
	finding := reports.Finding{Outcome: o}
	if all := o.Findings(); len(all) > 0 {
		finding.Finding = all[0]
	}
	return TimelineOf(finding, f)
}

// TimelineOf draws the time that leads to a finding: the faults by name, a row for each host, and the steps that violate
// the rule, with the numbers that they have in the report. An outcome without a history gives empty axes.
func TimelineOf(finding reports.Finding, f Format) ([]byte, error) {
	return NewTimeline(finding).Draw(f)
}

// TimelinePlot is the layout of a timeline, which is the same in each format.
type TimelinePlot struct {
	finding   reports.Finding
	violation violation
	chart     *chart
}

// NewTimeline lays out what TimelineOf draws.
func NewTimeline(finding reports.Finding) TimelinePlot {
	model := travel.ModelOf(finding)
	v := violationOf(finding, model.Steps)
	return TimelinePlot{finding, v, collect(finding.Outcome, model, v)}
}

// Empty reports whether the run has recorded nothing to draw.
func (p TimelinePlot) Empty() bool { return len(p.chart.rows)+len(p.chart.faults) == 0 }

// Draw returns the picture.
func (p TimelinePlot) Draw(f Format) ([]byte, error) {
	finding, v, c := p.finding, p.violation, p.chart
	strip, key := newFaultStrip(c.faults, c.axis), newLegend(c)
	title, subtitle := runTitle(finding.Outcome), extent(c.axis, seconds(c.end), strip)
	if finding.Finding.Rule != "" {
		title, subtitle = finding.Label(), shownUpTo(finding.Origin(), 80)+". "+subtitle
	}
	if c.hiddenRows > 0 {
		subtitle += fmt.Sprintf(" Hosts not shown: %d.", c.hiddenRows)
	}
	below := axisHeight + key.height() + v.captionHeight() + 6
	return f.paint(width, headerHeight+strip.height()+rowHeight*vg.Length(len(c.rows))+below, func(area draw.Canvas) {
		g := geometry{area}
		top := g.header(title, subtitle)
		l := lanes{g, c, top - strip.height()}
		l.drawRows()
		l.drawAxis()
		l.drawMarks()
		l.drawLocks()
		l.drawCalls(c.calls)
		l.drawWaits()
		v.drawLine(g, c.axis, l.bottom(), top)
		strip.draw(g, c.axis, top)
		v.drawPins(g, c.axis, l.middleOf)
		key.draw(g, l.bottom()-axisHeight)
		v.drawCaption(g, l.bottom()-axisHeight-key.height())
	})
}

func runTitle(o *outcome.Outcome) string {
	return fmt.Sprintf("%s, seed %s: %s", shown(o.Scenario), shown(o.Seed), o.Verdict)
}

// extent says which part of the run a plot shows.
func extent(a timeAxis, end float64, strip faultStrip) string {
	digits := 2
	if a.to()-a.from() < 0.1 {
		digits = 4
	}
	s := fmt.Sprintf("Shown: %.*f to %.*f s of %.2f s.", digits, a.from(), digits, min(a.to(), end), end)
	if strip.hidden > 0 {
		s += fmt.Sprintf(" Faults not shown: %d.", strip.hidden)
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
