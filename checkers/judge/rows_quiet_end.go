package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// wakeUps are broken by a correct program if a stopped rival has taken the lock or the item along.
var wakeUps = []string{programs.LockGranted, programs.LeaderElected, "permit-freed", "barrier-opens", "item-processed"}

// quietEnd covers all clients from the instant at which the rivals of one are stopped, since a program may need its rivals, as
// a party at a barrier does. It does not cover a client that is seen to have missed a change.
func (j *judge) quietEnd(e *entry) decision {
	i := slices.IndexFunc(j.Facts, func(f history.Fact) bool {
		return f.Kind == factkind.RivalsStopped && f.Hosts != nil && f.Hosts.Race != nil
	})
	if i < 0 || e.at < j.Facts[i].At || e.optional {
		return decision{}
	}
	race := j.Facts[i].Hosts.Race
	switch {
	case e.Rule == programs.ViewConverges:
		return harmless.onlyIf(!slices.ContainsFunc(j.citedBy(e.Finding).facts, func(view *history.Fact) bool { return concerns(race, view) }))
	case slices.Contains(wakeUps, e.Rule):
		return harmless.onlyIf(!race.Missed || e.Rule == "permit-freed")
	case e.Rule == programs.Stuck && race.Missed && slices.ContainsFunc(j.Facts, endsStall): // it is reported in place of that stall
		return decision{}
	case e.Rule == programs.RegisteredOnce && !slices.Contains(j.citedBy(e.Finding).processes, race.Held.Client):
		return harmless
	}
	d := doubt(e, "stopping all clients but one early")
	d.warning.Remedy += "; if the clients need each other to finish, ZOOBREAK_WITHOUT=quietend leaves that fault out"
	return d
}

// concerns reports whether a race is about a declared view. Any other view may be stale because its program was told to stop,
// or waits for a rival before it reads again.
func concerns(race *recorded.Race, view *history.Fact) bool {
	within := func(r recorded.Request) bool {
		return strings.HasPrefix(r.Path+"/", strings.TrimSuffix(string(view.Path), "/")+"/")
	}
	return view.Client == race.Held.Client && view.Path != "" && (within(race.Held) || race.Missed && within(race.Previous))
}

// endsStall reports whether the run has given up waiting for a lock or an election.
func endsStall(f history.Fact) bool {
	return f.Kind == history.ProgressAwaited && f.Guest != nil && f.At.Sub(f.Guest.Since) >= f.Guest.Patience
}
