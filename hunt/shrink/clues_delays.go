package shrink

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Delay is one of a slow thread.
type Delay struct {
	Fault fault.Clause `json:"fault"`
	Begin clock.Span   `json:"begin"`
}

func (r reader) delays(planned []fault.Clause) (all []Delay) {
	for _, f := range held.DelaysOf(r.log) {
		d := f.Guest.Delay
		c := planned[d.Fault]
		c.Percent, c.Point, c.Visit, c.Extra = 0, d.Point, d.Visit, clock.Span(d.For)
		all = append(all, Delay{c, r.since(f.At)})
	}
	return all
}

// For returns the clues for a plan that has some of the planned faults, and some of their delays by name.
func (r Clues) For(planned, kept []fault.Clause) *Clues {
	fired := r.Faults
	r.Faults = nil
	for _, f := range fired {
		f.Index = slices.Index(kept, planned[f.Index])
		if f.Index >= 0 && kept[f.Index].Point == "" {
			r.Faults = append(r.Faults, f)
		}
	}
	for _, d := range r.Delays {
		if i := slices.Index(kept, d.Fault); i >= 0 {
			r.Faults = append(r.Faults, Fault{Index: i, Begin: d.Begin, End: d.Begin + d.Fault.Extra})
		}
	}
	sorting.Stable(r.Faults, func(a, b Fault) int { return cmp.Compare(a.Begin, b.Begin) })
	return &r
}
