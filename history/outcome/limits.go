package outcome

import (
	"github.com/zoobreak/zoobreak/history"
)

// Doubt is a failure that limits of the simulator can explain. It is not among the run's findings.
type Doubt struct {
	Finding Finding         `json:"finding"`
	Limits  []history.Limit `json:"limits"` // those that can explain it; at least one
}

// SetAside turns each finding for which explain returns limits into a Doubt, and leaves its check undecided unless
// that has other findings. Call it before Settle.
func (o *Outcome) SetAside(explain func(Finding) []history.Limit) {
	for i := range o.Checks {
		c := &o.Checks[i]
		kept, reason := []Finding{}, ""
		for _, f := range c.Findings {
			if limits := explain(f); len(limits) > 0 {
				o.Doubts, reason = append(o.Doubts, Doubt{f, limits}), limits[0].Error()
			} else {
				kept = append(kept, f)
			}
		}
		if reason != "" {
			c.Findings, c.Reason = kept, reason
			c.Settle()
		}
	}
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
