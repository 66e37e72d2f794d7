package plots

import (
	"errors"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// Campaign draws the plots of a campaign, by name. One that would be empty is left out.
func Campaign(c *reports.Campaign, f Format) (map[string][]byte, error) {
	byState, stateErr := strikes(c, f)
	recovery, recoveryErr := recoveries(c, f)
	all := map[string][]byte{"faults-by-state": byState, "recovery": recovery}
	maps.DeleteFunc(all, func(_ string, picture []byte) bool { return picture == nil })
	return all, errors.Join(stateErr, recoveryErr)
}

// ListHeight is the height, in inches, of a graph with so many names along its y axis.
func ListHeight(names int) float64 { return 1 + 0.24*float64(names) }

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
