package reports

import (
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// placedLead is a lead as a benchmark scores it.
type placedLead struct {
	Sign  int
	Calls []recorded.Line // innermost first
}

// Leads returns those that the timeline of a stall follows, and all from which it has chosen. The text names only those with evidence.
func (f Finding) Leads() (shown, candidates []placedLead) {
	if !f.hasSites() {
		return nil, nil
	}
	t := tell(f)
	place := func(leads []cause.Lead) (all []placedLead) {
		for _, l := range leads {
			if calls := culpritCalls(f.Outcome.History.Annotations, l); t.blames && len(calls) > 0 {
				all = append(all, placedLead{int(l.Sign), calls})
			}
		}
		return all
	}
	return place(t.cause.Leads), place(t.cause.Candidates)
}
