package races

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// The rules that judge a run whose rivals were stopped. No other does: a hang, an assertion or a user's checker may only show
// that the program needs its rivals, as a party at a barrier does.
var (
	// selfContained rules hold whoever is left.
	selfContained = []string{"view-existed", "one-holder", "grant-is-live", "ME-belief", "ME-effect", "item-once", "item-enqueued", "always", "property-panic"}
	// wakeUps count only if the held client has missed a change. Otherwise a stopped rival may have taken the lock or the item along.
	wakeUps = []string{"lock-granted", "leader-elected", "barrier-opens", "item-processed"}
)

const (
	// stuck is reported in place of a lock's or an election's stall if the waiter does not return either.
	stuck     = "program-stuck"
	staleView = "view-converges"
)

// SetAside removes the findings that the stop of the rivals can explain, and lists their rules as unchecked.
func SetAside(log *history.Log, out *outcome.Outcome) {
	i := slices.IndexFunc(log.Facts, func(f history.Fact) bool {
		return f.Kind == factkind.RivalsStopped && f.Hosts != nil && f.Hosts.Race != nil
	})
	if i < 0 {
		return
	}
	race := log.Facts[i].Hosts.Race
	checks := out.Checks[:0]
	for _, c := range out.Checks {
		c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
			unchecked := outcome.Unchecked{Name: f.Rule, Reason: "the program may need the clients that were stopped"}
			counts := countsWithoutRivals(log, race, f)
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

func countsWithoutRivals(log *history.Log, race *recorded.Race, f outcome.Finding) bool {
	switch {
	case f.Rule == staleView:
		return slices.ContainsFunc(log.Facts, func(view history.Fact) bool { return slices.Contains(f.Evidence, view.Seq) && explains(race, &view) })
	case f.Rule == stuck:
		return race.Missed && slices.ContainsFunc(log.Facts, endsStall)
	case slices.Contains(wakeUps, f.Rule):
		return race.Missed
	}
	return slices.Contains(selfContained, f.Rule)
}

// explains reports whether a race concerns a declared view. Any other view may be stale because its program was told to stop,
// or waits for a rival before it reads again.
func explains(race *recorded.Race, view *history.Fact) bool {
	within := func(r recorded.Request) bool {
		return strings.HasPrefix(r.Path+"/", strings.TrimSuffix(string(view.Path), "/")+"/")
	}
	return view.Client == race.Held.Client && view.Path != "" && (within(race.Held) || race.Missed && within(race.Previous))
}

// endsStall reports whether the run has given up waiting for a lock or an election.
func endsStall(f history.Fact) bool {
	return f.Kind == history.ProgressAwaited && f.Guest != nil && f.At.Sub(f.Guest.Since) >= f.Guest.Patience
}
