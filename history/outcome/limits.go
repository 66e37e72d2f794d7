package outcome

import (
	"github.com/zoobreak/zoobreak/history"
)

// Doubt is a failure that limits of the simulator can explain. It is not among the run's findings.
type Doubt struct {
	Finding Finding         `json:"finding"`
	Limits  []history.Limit `json:"limits"` // those that can explain it; at least one
}

// Undecided returns the limit because of which the run has no verdict, if there is one.
func (o *Outcome) Undecided() (l history.Limit, ok bool) {
	switch {
	case o.Verdict != Unknown:
	case len(o.Doubts) > 0:
		return o.Doubts[0].Limits[0], true
	case o.EndedBy != nil:
		return *o.EndedBy, true
	}
	return l, false
}
