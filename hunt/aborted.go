package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// A finding such as a panic ends its run before most rules are checked. Accepting it must not make that run a pass.

func endsRun(f outcome.Finding) bool { return runchecks.EndsRun(f.Checker, f.Rule) }

// acceptedAborts returns a warning if an accepted finding has ended a run of the seed.
func acceptedAborts(x Run, accept []string) []history.Warning {
	i := slices.IndexFunc(x.Seen, func(f Sight) bool { return runchecks.EndsRun(f.Checker, f.Rule) && f.acceptedBy(accept) })
	if i < 0 {
		return nil
	}
	return []history.Warning{{
		Kind: warnings.BugAccepted, Subject: x.Seen[i].Rule,
		Message: "the accepted " + x.Seen[i].Rule + " ends its run, of which only the safety so far is then checked",
		Remedy:  "fix or avoid it, because it can hide other bugs",
	}}
}
