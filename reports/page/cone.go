package page

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// cone is a table of what can have influenced the events that contradict each other: a row for each, and a column
// for each host.
type cone struct {
	Hosts []string
	Rows  []coneRow
}

type coneRow struct {
	Event int // among all
	Past  reports.Past
	Cells []coneCell
}

// coneCell is the last event of a host that can have influenced that of the row.
type coneCell struct {
	Own   bool // it happens there
	Event int
	Reach *reports.Reach // none if nothing there can have
}

func coneOf(a *reports.Analysis, moments []travel.Moment) *cone {
	if a == nil || a.Cone == nil || len(moments) == 0 {
		return nil
	}
	c := &cone{}
	for _, p := range a.Cone.Pasts {
		for _, r := range p.Hosts {
			if !slices.Contains(c.Hosts, r.Host) {
				c.Hosts = append(c.Hosts, r.Host)
			}
		}
	}
	sorting.Values(c.Hosts)
	for _, p := range a.Cone.Pasts {
		row := coneRow{Event: travel.Find(moments, p.Event), Past: p}
		for _, host := range c.Hosts {
			cell := cellOf(p, host, moments)
			cell.Own = moments[row.Event].Host == host
			row.Cells = append(row.Cells, cell)
		}
		c.Rows = append(c.Rows, row)
	}
	return c
}

func cellOf(p reports.Past, host string, moments []travel.Moment) coneCell {
	for i, r := range p.Hosts {
		if r.Host == host {
			return coneCell{Event: travel.Find(moments, r.Event), Reach: &p.Hosts[i]}
		}
	}
	return coneCell{}
}

// pasts are the same for the diagram: of each event, the last event in each lane up to which all can have
// influenced it, or -1. What is told when it is over has the past that it had when it was settled.
func (d *diagram) pasts(c *cone, moments []travel.Moment) {
	if c == nil {
		return
	}
	d.Pasts = map[int][]int{}
	for _, row := range c.Rows {
		told, own := row.Event, d.Lane[row.Event]
		for told+1 < len(moments) && !(moments[told].Contradiction && d.Lane[told] == own) {
			told++
		}
		d.Pasts[row.Event] = d.past(c.Hosts, row, row.Event, moments)
		if moments[told].Contradiction {
			d.Pasts[told] = d.past(c.Hosts, row, told, moments)
		}
	}
}

func (d *diagram) past(hosts []string, row coneRow, event int, moments []travel.Moment) []int {
	last := make([]int, len(d.Lanes))
	for lane := range last {
		last[lane] = -1
	}
	for i, cell := range row.Cells {
		if lane := d.laneOf(hosts[i]); lane >= 0 && cell.Reach != nil {
			last[lane] = cell.Event
		}
	}
	if own := d.Lane[event]; own >= 0 {
		last[own] = event
	}
	for lane, a := range d.actors {
		if a.Kind == actor.Resource {
			last[lane] = d.seen(a, last, moments)
		}
	}
	return last
}

// seen is the last event before a resource got a value from a client that cannot have influenced anything with it.
func (d *diagram) seen(resource actor.Actor, last []int, moments []travel.Moment) int {
	for i, m := range moments {
		changes := func(c travel.Change) bool { return c.Owner == resource }
		if writer := d.Lane[i]; slices.ContainsFunc(m.Changes, changes) && writer >= 0 && i > last[writer] {
			return i - 1
		}
	}
	return len(moments) - 1
}
