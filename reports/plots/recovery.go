package plots

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// recoveries has a curve for each cause: which share of its outages was over by when.
func recoveries(c *reports.Campaign, f Format) ([]byte, error) {
	leader := Graph{Title: "From the loss of a leader to the next one", X: Axis{Label: "time (s)"}, Y: Axis{Label: "share of all", Most: 1}}
	commit, hasCommits := Graph{Title: "To the first commit of that leader", X: leader.X, Y: leader.Y}, false
	for _, r := range c.Recovery {
		if len(r.Leader) > 0 { // a custom service need not say who leads, or what it commits
			leader.Series = append(leader.Series, Series{Name: r.Title(), Points: distribution(r.Leader), Line: true})
			commit.Series = append(commit.Series, Series{Name: r.Title(), Points: distribution(r.Commit), Line: true})
			hasCommits = hasCommits || len(r.Commit) > 0
		}
	}
	switch {
	case len(leader.Series) == 0:
		return nil, nil
	case !hasCommits:
		return Graphs(f, 4, []Graph{leader})
	}
	return Graphs(f, 4, []Graph{leader, commit})
}

// distribution goes up at each time by the share that took as long. It turns milliseconds into seconds.
func distribution(times outcome.Spread) []Point {
	all, below := times.Count(), 0
	line := []Point{{}}
	for _, ms := range sorting.Keys(times) {
		below += times[ms]
		line = append(line, Point{X: float64(ms) / 1000, Y: float64(below) / float64(all)})
	}
	return line
}
