package runchecks

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// reportReadiness reports the first server that is not ready again, or else the first that was late.
// A probe that was late has reported that delay already.
func reportReadiness(e *checkers.Evidence, r *checkers.Result, probeWasLate bool) {
	var missing, late *history.Fact
	for i := range e.Facts {
		switch f := &e.Facts[i]; f.Kind {
		case factkind.ReadyAgain:
		case factkind.NotReadyAgain:
			missing = cmp.Or(missing, f)
		case factkind.ReadyLate:
			late = cmp.Or(late, f)
		default:
			continue
		}
		r.Examined(1)
	}
	f := cmp.Or(missing, late)
	if f == nil || f == late && probeWasLate {
		return
	}
	kind, who, over := "the system", "the system", faultsOver(e.Log, f.Guest.Since)
	if f.Server > 0 {
		kind, who = "a server", r.HostName(f.Client)
	}
	if f == missing {
		r.Find(recoversRule.ID, kind+" is not ready again", outcome.Bug, []uint64{f.Seq},
			"%s was ready before the faults, and is not at %s, when the run stops waiting: %s", who, f.At, f.Guest.Error)
		r.Headline("Not ready again: " + who)
		return
	}
	r.Find(recoversRule.ID, kind+" is ready late", outcome.Bug, []uint64{f.Seq},
		"all faults were over at %s, and %s was not ready by %s; it was %v later, so raise settle if that is soon enough",
		over, who, f.Guest.Since, rounded(f.Guest.Patience))
	r.Headline(fmt.Sprintf("Ready again %v late: %s", rounded(f.Guest.Patience), who))
}

func rounded(d time.Duration) time.Duration { return d.Round(100 * time.Millisecond) }

// outageCause returns the part of a signature that tells one outage from another.
func (roles Roles) outageCause(log *history.Log, finding *outcome.Finding) string {
	for i := range log.Facts {
		f := &log.Facts[i]
		if (f.Kind == factkind.NotReadyAgain || f.Kind == factkind.ReadyLate) && slices.Contains(finding.Evidence, f.Seq) {
			return roles.part(f.Client)
		}
	}
	return cmp.Or(roles.crashedForGood(log), probeError(log))
}
