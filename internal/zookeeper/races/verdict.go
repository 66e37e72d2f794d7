package races

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
)

// The rules that judge a run whose rivals were stopped. No other does: a hang, an assertion or a user's checker may only show
// that the program needs its rivals, as a party at a barrier does.
var (
	// selfContained rules hold whoever is left.
	selfContained = []string{
		"view-converges", "view-existed", "one-holder", "grant-is-live", "ME-belief", "ME-effect", "item-once", "item-enqueued",
		"always", "property-panic",
	}
	// wakeUps count only if the held client has missed a change. Otherwise a stopped rival may have taken the lock or the item along.
	wakeUps = []string{"lock-granted", "leader-elected", "barrier-opens", "item-processed"}
)

// stuck is reported in place of a lock's or an election's stall if the waiter does not return either.
const stuck = "program-stuck"

// SetAside removes the findings that the stop of the rivals can explain, and lists their rules as unchecked.
func SetAside(log *history.Log, out *outcome.Outcome) {
	i := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Kind == factkind.RivalsStopped })
	if i < 0 {
		return
	}
	rules := selfContained
	if hosts := log.Facts[i].Hosts; hosts != nil && hosts.Race != nil && hosts.Race.Missed {
		rules = slices.Concat(rules, wakeUps)
		if slices.ContainsFunc(log.Facts[i:], endsStall) {
			rules = append(rules, stuck)
		}
	}
	checks := out.Checks[:0]
	for _, c := range out.Checks {
		c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
			unchecked := outcome.Unchecked{Name: f.Rule, Reason: "the program may need the clients that were stopped"}
			counts := slices.Contains(rules, f.Rule)
			if !counts && !slices.Contains(out.Unchecked, unchecked) {
				out.Unchecked = append(out.Unchecked, unchecked)
			}
			return !counts
		})
		if c.Verdict != outcome.Fail || len(c.Findings) > 0 {
			checks = append(checks, c)
		}
	}
	out.Checks = checks
}

// endsStall reports whether the run has given up waiting for a lock or an election.
func endsStall(f history.Fact) bool {
	return f.Kind == history.ProgressAwaited && f.Guest != nil && f.At.Sub(f.Guest.Since) >= f.Guest.Patience
}
