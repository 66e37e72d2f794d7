package patterns

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Some requests become part of Scenario.Story, which users may wrap or clear. Such a story draws its faults for every seed,
// under the name of their pattern. The row then takes them when it has its turn.

// Custom stands for the faults of a plan that have no name.
const Custom = "custom"

var custom = &Pattern{
	Name:      Custom,
	Summary:   "What `zootest.Faults` or the scenario's own `Story` draws. These faults have no name in a plan.",
	Share:     always,
	Requested: true,
	Draw:      takeFromStory,
}

var clientPauses = storyRow("pauses", always, []fault.Kind{fault.Pause},
	"Up to three pauses, of clients too, as in a long garbage collection. A client mostly stops at a lock or a request. "+
		"With `thorough`, some seeds also pause a new holder for longer than its session.")

var clientKills = storyRow("kills", always, CrashKinds,
	"Up to three times a client is killed or loses power, mostly at a lock or a write. It starts again, unless it has ended. "+
		"Its pending operations stay undecided.")

var clientClocks = storyRow("clocks", always, defaults.ClockKinds,
	"Up to three times a client's clock runs fast or slow, freezes, or is set. Clocks survive a kill.")

var moves = storyRow("moves", oneIn(2), []fault.Kind{fault.Move},
	"ZooKeeper's servers restart at new addresses under the same names, and the old ones refuse connections.")

var dataLoss = storyRow("data-loss", oneIn(2), []fault.Kind{fault.Redeploy, fault.Restore},
	"The ensemble comes back empty (`redeploy`) or from a backup (`restore`).")

// storyRow makes the row of a request. Its name is the entry of with that makes the request.
func storyRow(name string, share Share, kinds []fault.Kind, summary string) *Pattern {
	inStory := func(s *System) bool {
		return slices.ContainsFunc(s.Story, func(c fault.Clause) bool { return c.Pattern == name })
	}
	return &Pattern{
		Name: name, Summary: summary, Needs: []Need{{"`" + name + "`", inStory}}, Share: share,
		Requested: true, Kinds: kinds, Draw: takeFromStory, inStory: true,
	}
}

func takeFromStory(d *Draft) {
	for _, c := range d.Story {
		if cmp.Or(c.Pattern, Custom) == d.pattern.Name {
			d.Faults = append(d.Faults, c)
		}
	}
}

// IsOfStory reports whether a fault was drawn for an entry of with, such as kills, that is part of the story.
func IsOfStory(c fault.Clause) bool {
	p := rowOf(c)
	return p != nil && p.inStory
}

// ModeOf returns kills or pauses for a fault that needs that mode, and otherwise "".
func ModeOf(pattern string, kind fault.Kind) string {
	c := fault.Clause{Pattern: pattern, Kind: kind}
	for _, p := range []*Pattern{clientKills, clientPauses} {
		if p.drew(c) || simple.drew(c) && slices.Contains(p.Kinds, kind) {
			return p.Name
		}
	}
	return ""
}

// IsBesideStory reports whether a fault kills or pauses a client because the test has asked for that, but is not from the story.
func IsBesideStory(c fault.Clause) bool {
	return (simple.drew(c) || stops.drew(c) || restartBeforeExpiry.drew(c)) && c.NeedsOwnClient()
}

// SetStory sets the Story. A user's story may repeat faults of a saved plan, which lose their names here and so become custom.
func (s *System) SetStory(faults []fault.Clause) {
	s.Story = slices.Clone(faults)
	for i, c := range faults {
		if p := rowOf(c); p == nil || !p.inStory || p.Name != c.Pattern {
			s.Story[i].Pattern = ""
		}
	}
}

// Story draws the faults of a request.
type Story = func(rng.Key) []fault.Clause

// maxRequested is how many pauses, kills or clock faults a request adds to a plan at most.
const maxRequested = 3

// Pauses returns the story of the pattern pauses.
func Pauses(m fault.Menu) Story {
	m.Guests, m.Kinds, m.Max = false, clientPauses.Kinds, maxRequested
	return func(key rng.Key) []fault.Clause { return Named(clientPauses.Name, fault.Draw(key, m)) }
}

// Kills returns the story of the pattern kills. Scaled says that the clients choose their own timeouts.
func Kills(m fault.Menu, scaled bool) Story {
	return ofClients(clientKills, "deaths of guests", m, scaled)
}

// Clocks is Kills for the pattern clocks.
func Clocks(m fault.Menu, scaled bool) Story {
	return ofClients(clientClocks, "clocks of guests", m, scaled)
}

func ofClients(p *Pattern, purpose string, m fault.Menu, scaled bool) Story {
	m.Guests, m.ClientsOnly, m.Kinds, m.Max = false, true, p.Kinds, maxRequested
	return func(key rng.Key) []fault.Clause {
		faults := fault.Draw(key.Of(purpose), m)
		if scaled {
			scale(faults)
		}
		return Named(p.Name, faults)
	}
}

// Moves returns the story of the pattern moves.
func Moves(m fault.Menu) Story {
	return func(key rng.Key) []fault.Clause { return Named(moves.Name, drawer{m, key.Of("moves")}.moveServers()) }
}

// DataLoss returns the story of the pattern data-loss.
func DataLoss(m fault.Menu) Story {
	return func(key rng.Key) []fault.Clause {
		return Named(dataLoss.Name, drawer{m, key.Of("data loss")}.loseData())
	}
}
