package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// A restart repairs what a program has got wrong in memory, and a long pause keeps other faults from their requests. So a thorough
// seed moves the kills and pauses that must aim at requests from its first run into a further one.

// killsAndPauses is that run. It is no row of the table, because its faults are those of other rows, and keep their names.
var killsAndPauses = thoroughPattern("kills-and-pauses", "", always, drawKillsAndPauses, needsEnsembleClients, needsKillsOrPauses)

var needsKillsOrPauses = Need{"", func(s *System) bool {
	return slices.ContainsFunc(s.Story, isKillOrPause)
}}

func isKillOrPause(c fault.Clause) bool { return clientKills.drew(c) || clientPauses.drew(c) }

// lacksItsEvent reports whether a kill or a pause waits for what the clients have not been seen to do.
func (s *System) lacksItsEvent(c fault.Clause) bool {
	return isKillOrPause(c) && c.Waits() && !(s.hasActivity() && s.Seen.Activity.Has(c.On))
}

func (s *System) hasActivity() bool { return s.Seen != nil && s.Seen.Activity != nil }

// withoutMoved returns the faults that stay in a seed's first run. Without an observation all do, so that the planner asks for one.
func (s *System) withoutMoved(faults []fault.Clause) []fault.Clause {
	if !s.hasActivity() || !killsAndPauses.appliesTo(s) {
		return faults
	}
	return slices.DeleteFunc(faults, s.lacksItsEvent)
}

// drawKillsAndPauses leaves the rivals healthy in every second turn, so that they can take over. The other turns have the default
// faults of a distant seed, which a short hunt would not try otherwise.
func drawKillsAndPauses(d *Draft) {
	const distantSeed = 1001
	if d.Turn%2 == 1 {
		defaults := slices.DeleteFunc(slices.Clone(ofFirstRun), func(p *Pattern) bool { return p.Requested })
		other := d.System.draft(distantSeed+d.Turn/2, defaults)
		d.Faults, d.Duration = append(d.Faults, other.Faults...), other.Duration
	}
	for _, c := range d.Story {
		if d.lacksItsEvent(c) {
			d.Faults = append(d.Faults, c)
		}
	}
	if d.PausesClients && d.Turn%4 == 0 {
		d.pauseHolder()
	}
}

// pauseHolder follows the session, which may be far longer than the pauses of the story.
func (d *Draft) pauseHolder() {
	c := fault.Clause{Kind: fault.Pause, Who: fault.It(), On: fault.OnAcquire, Nth: 1, For: d.drawer().pastSession(), Scaled: true}
	if d.Turn%8 > 0 {
		c.Nth += d.drawer().nth(3)
	}
	c.Pattern = clientPauses.Name
	d.Faults, d.Duration = append(d.Faults, c), d.Duration+c.For
}
