package campaign

import "github.com/zoobreak/zoobreak/scenarios/worker"

// siteReplays bounds the replays that look for call sites. On the stock Go runtime one may not show the finding.
const siteReplays = 3

// findCallSites replaces the run of a Go program by a replay that has call sites, unless it has them. The finding is replaced
// too, so that sites and steps come from one run.
func (f *Found) findCallSites(pool *worker.Pool) {
	if !f.Scenario.HasInProcessGuests() || f.Outcome == nil || f.Outcome.History == nil || f.Unconfirmed() || costly(f.Finding) {
		return
	}
	if a := f.Outcome.History.Annotations; a != nil && a.HasSites {
		return
	}
	q := worker.Request{Scenario: f.Scenario.Name, Plan: f.Plan.JSON(), History: true, Trace: len(f.Outcome.Records) > 0, CallSites: true}
	for range siteReplays {
		out, err := pool.RunFresh(q)
		if err != nil || out.History == nil {
			return
		}
		if finding, shown := out.Find(f.Finding.Signature); shown {
			f.Outcome, f.Finding = out, finding
			return
		}
	}
}
