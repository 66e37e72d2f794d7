package plots

import (
	"fmt"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// Campaign draws the plots of a campaign, by name. One that would be empty is left out.
func Campaign(c *reports.Campaign, f Format) (map[string][]byte, error) {
	all := map[string][]byte{}
	for _, p := range []struct {
		name string
		draw func(*reports.Campaign, Format) ([]byte, error)
	}{
		{"failure-rate", failureRates}, {"first-failure", firstFailures}, {"shrinking", shrinking},
		{"faults-by-state", strikes}, {"recovery", recoveries}, {"checker-cost", costs},
	} {
		picture, err := p.draw(c, f)
		if err != nil {
			return nil, err
		}
		if picture != nil {
			all[p.name] = picture
		}
	}
	return all, nil
}

// label is short, and tells two findings of one rule apart.
func label(e reports.Entry) string { return e.ID + " " + e.Finding.Rule }

// ListHeight is the height, in inches, of a graph with so many names along its y axis.
func ListHeight(names int) float64 { return 1 + 0.24*float64(names) }

// failureRates has a line for a clean hunt too: its interval is how far the result reaches.
func failureRates(c *reports.Campaign, f Format) ([]byte, error) {
	if c.Runs == 0 {
		return nil, nil
	}
	g := Graph{Title: "Failure rate, with its 95 % Wilson interval", X: Axis{Label: "seeds that show it (%)"}, Y: Axis{Label: "finding"}, Series: []Series{{}}}
	add := func(name string, s reports.Share) {
		low, high := s.Interval()
		g.Series[0].Points = append(g.Series[0].Points, Point{X: 100 * s.Fraction(), Y: float64(len(g.Y.Names)), Low: 100 * low, High: 100 * high})
		g.Y.Names = append(g.Y.Names, name)
	}
	add("any", reports.Share{Shown: c.Verdicts["fail"], Of: c.Runs})
	for _, e := range slices.Backward(c.Findings) {
		add(label(e), e.Rate)
	}
	return Graphs(f, ListHeight(len(g.Y.Names)), []Graph{g})
}

// foremost are as many of the findings as a reader can tell apart; the most telling come first.
func foremost(c *reports.Campaign) (some []reports.Entry, remark string) {
	if len(c.Findings) <= len(inks) {
		return c.Findings, ""
	}
	return c.Findings[:len(inks)], fmt.Sprintf(" (%d of %d findings drawn)", len(inks), len(c.Findings))
}

// firstFailures has a graph for each strategy that found anything, and in it a curve for each finding.
func firstFailures(c *reports.Campaign, f Format) ([]byte, error) {
	found, remark := foremost(c)
	var rows [][]Graph
	for _, s := range c.Strategies {
		g := Graph{
			Title: "Time to the first failure, by " + shown(s.Name) + remark,
			X:     Axis{Label: "seeds", Log: true, Least: 1, Most: float64(c.Runs)}, Y: Axis{Label: "found by then (%)", Most: 104},
		}
		for _, e := range found {
			g.Series = append(g.Series, Series{Name: label(e), Points: foundWithin(s.Waits[e.Finding.Signature], s.Failing.Of), Line: true})
		}
		if len(s.Waits) > 0 && s.Failing.Of > 1 { // one run gives no curve
			rows = append(rows, []Graph{g})
		}
	}
	if len(rows) == 0 {
		return nil, nil
	}
	return Graphs(f, 2.5, rows...)
}

// foundWithin is the estimate of Kaplan and Meier: the runs behind the last failure are a wait too, of which only
// a lower bound is known.
func foundWithin(w *reports.Waits, runs int) []Point {
	if w == nil {
		return []Point{{X: 1}, {X: float64(runs)}}
	}
	line, waiting, unfound := []Point{{X: 1}}, w.Runs.Count(), 1.0
	for _, n := range sorting.Keys(w.Runs) {
		atRisk := waiting
		if runs-w.Last >= n {
			atRisk++
		}
		unfound *= 1 - float64(w.Runs[n])/float64(atRisk)
		waiting -= w.Runs[n]
		line = append(line, Point{X: float64(n), Y: 100 * (1 - unfound)})
	}
	return append(line, Point{X: float64(runs), Y: 100 * (1 - unfound)})
}

func shrinking(c *reports.Campaign, f Format) ([]byte, error) {
	found, remark := foremost(c)
	if !slices.ContainsFunc(found, func(e reports.Entry) bool { return len(e.Shrinking) > 1 }) {
		return nil, nil
	}
	g := Graph{Title: "Shrink progress" + remark, X: Axis{Label: "runs of shrinking"}, Y: Axis{Label: "faults and operations", Log: true, Least: 1}}
	for _, e := range found {
		s := Series{Name: label(e), Line: true}
		for _, x := range e.Shrinking {
			s.Points = append(s.Points, Point{X: float64(x.Runs), Y: float64(x.Size.Faults + x.Size.Ops)})
		}
		g.Series = append(g.Series, s)
	}
	return Graphs(f, 3, []Graph{g})
}

// strikes has a row for each kind of fault that was armed, also if none of it began.
func strikes(c *reports.Campaign, f Format) ([]byte, error) {
	if len(c.Coverage.Strikes) == 0 {
		return nil, nil
	}
	g := Graph{Title: "How many faults began in each state", X: Axis{Label: "state of the ensemble", Names: c.Coverage.Phases}, Y: Axis{Label: "fault"}}
	for _, kind := range slices.Backward(sorting.Keys(c.Faults)) {
		row := make([]int, len(c.Coverage.Phases))
		copy(row, c.Coverage.Strikes[kind])
		g.Y.Names, g.Counts = append(g.Y.Names, kind), append(g.Counts, row)
	}
	return Graphs(f, ListHeight(len(g.Counts)), []Graph{g})
}

// recoveries has a curve for each cause: which share of its outages was over by when.
func recoveries(c *reports.Campaign, f Format) ([]byte, error) {
	leader, commit := Panel{Title: "From the loss of a leader to the next one"}, Panel{Title: "To the first commit of that leader"}
	for _, r := range c.Recovery {
		if len(r.Leader) > 0 { // a custom service need not say who leads, or what it commits
			leader.Curves = append(leader.Curves, Curve{r.Title(), r.Leader})
			commit.Curves = append(commit.Curves, Curve{r.Title(), r.Commit})
		}
	}
	switch {
	case len(leader.Curves) == 0:
		return nil, nil
	case !slices.ContainsFunc(commit.Curves, func(c Curve) bool { return len(c.Times) > 0 }):
		return Shares(f, leader)
	}
	return Shares(f, leader, commit)
}

func costs(c *reports.Campaign, f Format) ([]byte, error) {
	if len(c.Costs) == 0 {
		return nil, nil
	}
	checks, second := Series{Name: "checkers of the scenario"}, Series{Name: "cross-check"}
	for _, x := range c.Costs {
		runs := float64(max(x.Runs, 1))
		checks.Points = append(checks.Points, Point{X: float64(x.Records) / runs, Y: float64(x.ChecksNS) / 1e6 / runs})
		second.Points = append(second.Points, Point{X: float64(x.Records) / runs, Y: float64(x.SecondNS) / 1e6 / runs})
	}
	decade := math.Pow(10, math.Floor(math.Log10(max(checks.Points[0].X, 1))))
	return Graphs(f, 3, []Graph{{
		Title: "Checker cost by length of the history", Series: []Series{checks, second},
		X: Axis{Label: "length of the history (records)", Log: true, Least: decade}, Y: Axis{Label: "mean CPU time (ms)", Log: true, Least: 0.01},
	}})
}
