package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// A user's servers can be clients of a ZooKeeper beside them. Such a system has two descriptions: as a cluster, and as an
// ensemble with its clients. Each seed draws for one of them, because their faults would hide each other.

// nameUsers gives the clients in the faults their numbers in the history. Rows know them by their places among the Users.
func (s *System) nameUsers(faults []fault.Clause) {
	name := func(kind string, index *int) {
		if s.Users != nil && kind == fault.Client(1).Kind {
			*index = s.Users[*index-1]
		}
	}
	for i := range faults {
		c := &faults[i]
		if IsDeploy(c.Pattern) {
			continue
		}
		name(c.Who.Kind, &c.Who.Index)
		name(c.Of.Kind, &c.Of.Index)
		name(c.Who.Link.A.Kind, &c.Who.Link.A.Index)
		name(c.Who.Link.B.Kind, &c.Who.Link.B.Index)
	}
}

// The faults of ZooKeeper's clients restart none of them, so their runs cost a fraction of the cluster's. They get three of
// four early seeds, and half of the later ones.
const (
	earlySeeds        = 24
	earlyClusterSeeds = earlySeeds / 4
)

// ShareSeed says which description a seed draws for, and as which seed of that one. So each gets all of its own seeds in order,
// and the schedule keeps its guarantees.
func ShareSeed(seed uint64) (turn uint64, ofZooKeeper bool) {
	switch {
	case seed <= earlySeeds && seed%4 == 0:
		return seed / 4, false
	case seed <= earlySeeds:
		return seed - seed/4, true
	case seed%2 == 0:
		return earlyClusterSeeds + (seed-earlySeeds)/2, false
	}
	return earlySeeds - earlyClusterSeeds + (seed-earlySeeds+1)/2, true
}

// HasCustomFaults reports whether the story has faults of the user's own. Those select among the user's servers.
func (s *System) HasCustomFaults() bool {
	return slices.ContainsFunc(s.Story, func(c fault.Clause) bool { return c.Pattern == "" })
}

// IsDrawn reports whether a pattern has drawn a fault, and neither a strategy nor the user.
func IsDrawn(c fault.Clause) bool { return c.Pattern != "" && rowOf(c) != nil }
